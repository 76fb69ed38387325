// An HTTP client for reading other communities' services. It follows no redirects, and limits addresses, time and
// response size.
import type { Agent, IncomingMessage } from 'node:http';
import type { LookupFunction } from 'node:net';
import { patience, Rejection } from '#kernel';
import { httpClientFor } from './http-client.ts';
import { isPublicHttps, isRefusedAddress, createPublicOnlyAgent } from './public-address.ts';
import { outboundRejections } from './rejections.ts';

const MAX_BYTES = 512 * 1024;
/** The timeout for a whole request, from the DNS lookup to the last byte, in ms. */
const TIMEOUT_MS = 10_000;

export interface OutboundSettings {
  /** Private IP addresses that the operator allows. */
  readonly permitted: readonly string[];
  readonly contactsNobody?: boolean | undefined;
  readonly patience?: number;
  readonly lookup?: LookupFunction;
}

export interface Reply {
  readonly status: number;
  readonly text: string;
}

/** Parses a URL that somebody typed, where `https://` is optional. @throws Rejection NotAWebAddress */
export function parseWebAddress(typed: string): URL {
  const text = typed.trim();
  const url = /\s/.test(text) ? null : URL.parse(text.includes('://') ? text : `https://${text}`);
  if (!url || !/^https?:$/.test(url.protocol) || url.username !== '' || url.password !== '')
    throw outboundRejections.NotAWebAddress();
  return url;
}

/**
 * The client for requests to other communities. Controllers and services can inject it. Its methods throw only the
 * rejections in `OUTBOUND_REJECTIONS`.
 */
export class Outbound {
  private readonly settings: OutboundSettings;
  private readonly closing = new AbortController();

  constructor(settings: OutboundSettings) {
    this.settings = settings;
  }

  /** Fetches the JSON body of a 200 response. The caller must validate its shape. */
  async getJson(address: string): Promise<unknown> {
    const { status, text } = await this.get(address);
    if (status !== 200) throw outboundRejections[status >= 500 ? 'SiteNotReached' : 'SiteNotUnderstood']({ status });
    try {
      return JSON.parse(text);
    } catch {
      throw outboundRejections.SiteNotUnderstood();
    }
  }

  /** Returns a response of any status, but throws on a redirect. */
  async get(address: string): Promise<Reply> {
    const url = parseWebAddress(address);
    const agent = await this.agentFor(url);
    const signal = AbortSignal.any([
      this.closing.signal,
      AbortSignal.timeout(this.settings.patience ?? patience(TIMEOUT_MS)),
    ]);
    const options = { agent, signal, headers: { accept: 'application/json, text/plain', 'user-agent': 'Biolithic' } };
    try {
      const response = await new Promise<IncomingMessage>((resolve, reject) => {
        httpClientFor(url)
          .get(url, options, resolve)
          .on('error', reject)
          .on('close', () => reject(new Error('closed without an answer')));
      });
      return await readReply(response);
    } catch (error) {
      if (error instanceof Rejection) throw error;
      throw outboundRejections[isRefusedAddress(error as Error) ? 'AddressNotPublic' : 'SiteNotReached']();
    } finally {
      if (agent) agent.destroy();
    }
  }

  /** Aborts all requests, so that no other site can delay a shutdown. */
  close(): void {
    this.closing.abort();
  }

  get isClosed(): boolean {
    return this.closing.signal.aborted;
  }

  /** Plain HTTP can be tampered with, so it is allowed only for IP addresses that the operator has listed. */
  private async agentFor({ protocol, hostname, href }: URL): Promise<Agent | false> {
    const { permitted, contactsNobody, lookup } = this.settings;
    if (contactsNobody) throw outboundRejections.ExampleContactsNobody();
    // Refuse single words and local names without a DNS lookup, unless they might resolve to an address that the
    // operator has listed.
    if (permitted.length === 0 && !isPublicHttps(href)) throw outboundRejections.AddressNotPublic();
    if (protocol === 'https:') return createPublicOnlyAgent(lookup, permitted);
    if (permitted.includes(hostname.replace(/^\[|\]$/g, ''))) return false;
    throw outboundRejections.AddressNotPublic();
  }
}

async function readReply(response: IncomingMessage): Promise<Reply> {
  const status = response.statusCode ?? 0;
  if (status >= 300 && status < 400) {
    response.destroy();
    throw outboundRejections.SiteRedirects();
  }
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of response as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > MAX_BYTES) throw outboundRejections.SiteSentTooMuch();
    chunks.push(chunk);
  }
  return { status, text: Buffer.concat(chunks).toString() };
}
