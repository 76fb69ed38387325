// What pages answer with, and what the edge asks of them: refusals, and data that has no page of its own, as browsers can show them.
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Rejection } from '#kernel';
import type { Answer } from './answer.ts';
import type { SheetFile, SheetFormat, WholeList } from './sheets.ts';

/** A page, ready to be sent. */
export class Html {
  readonly text: string;
  readonly status: number;
  /** A file name in ASCII, if the browser is to save the page instead of showing it. */
  readonly savedAs: string | undefined;

  constructor(text: string, status = 200, savedAs?: string) {
    this.text = text;
    this.status = status;
    this.savedAs = savedAs;
  }
}

/** After a form was taken: the page that shows what came of it. */
export class SeeOther {
  readonly location: string;
  readonly cookie: string | undefined;

  constructor(location: string, cookie?: string) {
    this.location = location;
    this.cookie = cookie;
  }
}

/** For browsers where a route has no page to give. */
export abstract class BrowserPages {
  abstract refused(request: FastifyRequest, rejection: Rejection): Promise<Html>;
  /** Data in words. */
  abstract readable(request: FastifyRequest, answer: Answer): Promise<Html>;
  /** The rows in an answer that is not a page of rows, if it makes a spreadsheet all the same. */
  abstract rowsIn(route: string, body: unknown): WholeList['rows'] | undefined;
  abstract sheet(request: FastifyRequest, format: SheetFormat, list: WholeList): Promise<SheetFile>;
}

const TYPE = 'text/html; charset=utf-8';

/** Everything comes from the service itself; nothing is written into the page that could run. */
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
  // With none at all, browsers would say that our own forms come from nowhere.
  'referrer-policy': 'same-origin',
  // A page shows what its reader may see, and its forms carry keys that hold once.
  'cache-control': 'no-store',
  vary: 'accept, authorization, cookie',
};

/** Sets a page's headers; gives the text to send. */
export function asHtml(reply: FastifyReply, { text, status, savedAs }: Html): string {
  if (savedAs !== undefined) void reply.header('content-disposition', `attachment; filename="${savedAs}"`);
  void reply
    .code(status)
    .headers(HEADERS)
    .serializer((written: string) => written);
  return text;
}

export function asRedirect(reply: FastifyReply, { location, cookie }: SeeOther): string {
  if (cookie !== undefined) void reply.header('set-cookie', cookie);
  return asHtml(reply.header('location', location), new Html('', 303));
}
