// A browser without JavaScript. It keeps its cookie, submits forms as our pages do, and does not follow redirects.
import { randomUUID } from 'node:crypto';
import { signInPath } from '#community';
import { after, instantOf, SIGN_IN_KEY } from '#kernel';
import type { ServiceHere } from './service.ts';

export interface PageSeen {
  readonly status: number;
  /** The target of a redirect. */
  readonly location: string | null;
  readonly html: string;
  /** The page's visible text, on one line. */
  readonly text: string;
}

const UNTOLD = /<(head|svg|script|aside)\b.*?<\/\1>|<dl class="stored-event">.*?<\/dl>/gs;
const ENTITIES: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#39;': "'",
};

export const decodeEntities = (html: string): string =>
  html.replace(/&\w+;|&#39;/g, (entity) => ENTITIES[entity] ?? entity);

// Not `+`, which overflows the stack on an enclosed photo once V8 has stopped optimising patterns in a long run.
const TAG = /<[^>]*>/g;

export const textOf = (html: string): string =>
  decodeEntities(html.replace(UNTOLD, ' ').replace(TAG, ' ')).replace(/\s+/g, ' ').trim();

export class Browser {
  /** The cookie that the service set, or '' once it is cleared. */
  cookie = '';
  private readonly url: string;
  private readonly headers: Readonly<Record<string, string>>;

  constructor(url: string, headers: Readonly<Record<string, string>> = {}) {
    this.url = url;
    this.headers = headers;
  }

  open(path: string): Promise<PageSeen> {
    return this.ask(path, {});
  }

  /** Sends a form, by default from a page of the service. */
  send(
    path: string,
    fields: Readonly<Record<string, string>> | [name: string, value: string][] = {},
    headers: Readonly<Record<string, string>> = { 'sec-fetch-site': 'same-origin' },
  ): Promise<PageSeen> {
    const body = new URLSearchParams(fields);
    if (!body.has('idempotency-key')) body.set('idempotency-key', randomUUID());
    return this.ask(path, { method: 'POST', headers, body });
  }

  /** Sends a form whose last field is a file. */
  upload(path: string, file: File, fields: Readonly<Record<string, string>> = {}): Promise<PageSeen> {
    const body = new FormData();
    for (const [name, value] of Object.entries({ 'idempotency-key': randomUUID(), ...fields })) body.set(name, value);
    body.set('file', file);
    return this.ask(path, { method: 'POST', headers: { 'sec-fetch-site': 'same-origin' }, body });
  }

  private async ask(path: string, { headers, ...init }: RequestInit): Promise<PageSeen> {
    const own = {
      accept: 'text/html',
      'accept-language': 'en',
      ...(this.cookie === '' ? {} : { cookie: this.cookie }),
    };
    const response = await fetch(this.url + path, {
      redirect: 'manual',
      ...init,
      headers: { ...own, ...this.headers, ...(headers as Record<string, string> | undefined) },
    });
    const set = response.headers.getSetCookie().at(-1);
    if (set !== undefined) this.cookie = /^[^=]+=;/.test(set) ? '' : (set.split(';', 1)[0] as string);
    const html = await response.text();
    return { status: response.status, location: response.headers.get('location'), html, text: textOf(html) };
  }
}

/** The form fields of a sign-in link: person, link, time and code. */
export function fieldsOfLink(url: string): Record<string, string> {
  const [, person = '', link = '', until = '', code = ''] =
    /\/sign-in\/([^.]+)\.([^.]+)\.([^#]+)#(.+)$/.exec(url) ?? [];
  return { person, link, until: new Date(Number.parseInt(until, 36) * 1000).toISOString(), code };
}

/** A single-use sign-in URL for a person. */
export const signInUrl = ({ url, service: { stores } }: ServiceHere, person: string): string =>
  url +
  signInPath(stores.secrets.key(SIGN_IN_KEY), {
    person,
    link: randomUUID(),
    until: after(instantOf(stores.clock.now()), { hours: 1 }),
  });

/** A browser that is signed in as a person of the community. */
export async function browserOf(here: ServiceHere, person: string): Promise<Browser> {
  const browser = new Browser(here.url);
  const { status, text } = await browser.send('/sign-in', fieldsOfLink(signInUrl(here, person)));
  if (status !== 303) throw new Error(`not signed in: ${status} ${text}`);
  return browser;
}
