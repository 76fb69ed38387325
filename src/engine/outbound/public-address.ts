// Distinguishes public addresses from private ones, first by the URL's text and again when connecting.
import type { Agent } from 'node:https';
import { isIP, type LookupFunction } from 'node:net';

const LOCAL_NAME = /\.(localhost|localdomain|local|internal|lan|home|arpa)$/;

/** Checks only the URL's text. Public services have host names, so IP addresses are refused in any notation. */
export function isPublicHttps(endpoint: string): boolean {
  const url = URL.parse(endpoint);
  if (url?.protocol !== 'https:' || url.username !== '' || url.password !== '') return false;
  const host = url.hostname.replace(/\.$/, '');
  return /^[\w-]+(\.[\w-]+)+$/.test(host) && isIP(host) === 0 && !LOCAL_NAME.test(host);
}

/** A public name can lead to a private address. This agent checks the addresses that it is about to connect to. */
export async function publicAgent(lookup?: LookupFunction, permitted: readonly string[] = []): Promise<Agent> {
  const { RequestFilteringHttpsAgent } = await import('request-filtering-agent');
  return new RequestFilteringHttpsAgent({
    keepAlive: true,
    timeout: 5_000,
    allowIPAddressList: [...permitted],
    ...(lookup && { lookup }),
  });
}

/** The agent's errors have no code, so they are recognised by their message. */
export const isRefusedAddress = ({ message }: Error): boolean => /^DNS lookup .* is not allowed/.test(message);
