// The values that page routes return, and the interface through which errors and plain data are shown as pages.
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import type { Rejection } from '#kernel';
import type { Answer } from './answer.ts';
import type { SheetFile, SheetFormat, WholeList } from './sheets.ts';
import type { Row } from './whole-list.ts';
import { NEGOTIATED_BY } from '../requests/representation.ts';

/** A page, ready to be sent. */
export class Html {
  readonly text: string;
  readonly status: number;
  /** A Set-Cookie header. */
  readonly cookie: string | undefined;

  constructor(text: string, status = 200, cookie?: string) {
    this.text = text;
    this.status = status;
    this.cookie = cookie;
  }

  withCookie(cookie: string): Html {
    return new Html(this.text, this.status, cookie);
  }
}

/** A 303 redirect, sent after a form to the page that shows the result. */
export class SeeOther {
  readonly location: string;
  readonly cookie: string | string[] | undefined;

  constructor(location: string, cookie?: string | string[]) {
    this.location = location;
    this.cookie = cookie;
  }
}

/** Renders responses for browsers when a route has no page of its own. */
export abstract class BrowserPages {
  abstract refused(request: FastifyRequest, rejection: Rejection): Promise<Html | SeeOther>;
  /** Shows an API response as a readable page. */
  abstract readable(request: FastifyRequest, answer: Answer): Promise<Html>;
  /** Extracts spreadsheet rows from a response that is not a paged list, if it has any. */
  abstract rowsIn(route: string, body: unknown): readonly Row[] | undefined;
  abstract sheet(request: FastifyRequest, format: SheetFormat, list: WholeList): Promise<SheetFile>;
}

const TYPE = 'text/html; charset=utf-8';

/** Pages load resources only from this service, and allow no inline scripts or styles. */
const POLICY = [
  "default-src 'none'",
  "script-src 'self'",
  "style-src 'self'",
  "font-src 'self'",
  "img-src 'self' blob:",
  "media-src 'self'",
  "connect-src 'self'",
  "worker-src 'self'",
  "manifest-src 'self'",
  "form-action 'self'",
  "base-uri 'none'",
  "frame-ancestors 'none'",
  "require-trusted-types-for 'script'",
  'trusted-types biolithic',
].join('; ');

const HEADERS = {
  'content-type': TYPE,
  'content-security-policy': POLICY,
  // With `no-referrer`, browsers would send `Origin: null` with our own forms.
  'referrer-policy': 'same-origin',
  // Never cache pages: they depend on the reader, and their forms carry single-use idempotency keys.
  'cache-control': 'no-store',
  vary: NEGOTIATED_BY,
};

/** Sets a page's headers and returns the text to send. */
export function prepareHtmlReply(reply: FastifyReply, { text, status, cookie }: Html): string {
  if (cookie !== undefined) void reply.header('set-cookie', cookie);
  void reply
    .code(status)
    .headers(HEADERS)
    .serializer((written: string) => written);
  return text;
}

export function prepareRedirectReply(reply: FastifyReply, { location, cookie }: SeeOther): string {
  if (cookie !== undefined) void reply.header('set-cookie', cookie);
  return prepareHtmlReply(reply.header('location', location), new Html('', 303));
}

/** The web app's hooks on the API's routes. */
export abstract class PageHooks {
  abstract install(server: FastifyInstance): void;
}
