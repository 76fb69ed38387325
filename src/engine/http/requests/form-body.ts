// Converts HTML forms to JSON bodies, so that forms and API calls share the same validation and decisions.
import { Readable } from 'node:stream';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { isForbiddenName, takesFile } from './body.ts';
import { ANY_FORM } from './file-content.ts';
import { lowerIds } from './id-case.ts';
import { edgeRejections } from '../problems/rejections.ts';
import { AUTHOR_HEADER } from '../auth/shared-phone.ts';

/** Key in Fastify's route config that lets a form through. */
export const FORM = 'form';
export type FormKind = 'fields' | 'file';

export const AUTHOR_FIELD = 'sent-by';

/** The date that the sender of a form has agreed with, after a gap. */
export const TODAY_FIELD = 'agreed-date';
export const TODAY_HEADER = 'biolithic-agreed-date';

/** Forms cannot send headers, so these form fields are copied to the headers named here. */
const HEADERS: Readonly<Record<string, string>> = {
  'idempotency-key': 'idempotency-key',
  'on-behalf-of': 'biolithic-on-behalf-of',
  [AUTHOR_FIELD]: AUTHOR_HEADER,
  [TODAY_FIELD]: TODAY_HEADER,
};

/** These are kept out of the body, and out of any form that is shown again. */
const PIN_FIELDS = ['pin', 'pin-round', 'new-pin', 'new-pin-again'] as const;

const isPinField = ([name]: readonly [string, string]): boolean => PIN_FIELDS.some((one) => one === name);

/**
 * The name of the hidden field that records which version of the data the form showed when it was opened. It is not
 * part of the command.
 */
export const OPENED_OVER = 'opened-over';

/** Fields with this prefix say what a typed name means. They are not part of the command either. */
export const NAME_ANSWER = 'name-means-';

const AMOUNT_ANSWER = 'amount-means-';

/** The field that says what a typed amount means. It names the text, so an answer lapses if that is typed anew. */
export const answerFieldOf = (name: string, typed: string): string => `${AMOUNT_ANSWER}${name}=${typed.trim()}`;

/** Puts each answer in the place of the amount that it is about, as if it had been typed there. */
export function applyAnswers(fields: readonly (readonly [string, string])[]): (readonly [string, string])[] {
  const sent = new Map(fields);
  return fields
    .filter(([name]) => !name.startsWith(AMOUNT_ANSWER))
    .map(([name, text]) => [name, sent.get(answerFieldOf(name, text)) ?? text]);
}

const MAX_FIELDS = 2_000;
const DEEPEST = 8;

type Fields = Record<string, unknown>;

/** Form values are text, unless the field's name has a type suffix: `textRevision:number`, `named:boolean`. */
function parseFieldValue(text: string, kind: string | undefined): unknown {
  if (kind === 'number') return /^-?\d+(\.\d+)?$/.test(text.trim()) ? Number(text) : text;
  if (kind === 'boolean') return text === 'true' || text === 'on';
  // Browsers send line ends as CRLF.
  return text.replaceAll('\r\n', '\n');
}

function setAtPath(into: Fields, path: readonly string[], value: unknown): void {
  const [name, ...rest] = path as [string, ...string[]];
  if (isForbiddenName(name)) throw edgeRejections.NotJson({ why: 'a forbidden property name' });
  if (rest.length > 0) {
    // Descend only into the form's own plain objects, because arrays and strings have inherited properties too.
    const inner: unknown = Object.hasOwn(into, name) ? into[name] : (into[name] = {});
    if (typeof inner !== 'object' || inner === null || Array.isArray(inner))
      throw edgeRejections.NotJson({ why: 'a field that is both a value and a group' });
    return setAtPath(inner as Fields, rest, value);
  }
  into[name] = value;
}

/**
 * Builds a body from form fields. `quantity.amount` is nested, `evidence[]` is a list, and empty fields are left out.
 * @throws Rejection NotJson, ListTooLong, NestedTooDeeply
 */
export function formToBody(entries: Iterable<readonly [string, string]>): Fields {
  const body: Fields = {};
  const lists = new Map<string, unknown[]>();
  let count = 0;
  for (const [field, text] of entries) {
    if ((count += 1) > MAX_FIELDS) throw edgeRejections.ListTooLong({ longest: MAX_FIELDS });
    if (text === '' || field in HEADERS || field === OPENED_OVER || field.startsWith(NAME_ANSWER)) continue;
    if (!text.isWellFormed() || text.includes('\0'))
      throw edgeRejections.NotJson({ why: 'text with unpaired surrogates or NUL' });
    const [name = '', kind] = field.split(':', 2);
    const value = parseFieldValue(text, kind);
    const path = name.replace(/\[\]$/, '').split('.');
    if (path.length > DEEPEST) throw edgeRejections.NestedTooDeeply({ deepest: DEEPEST });
    if (!name.endsWith('[]')) {
      setAtPath(body, path, value);
      continue;
    }
    const list = lists.get(name) ?? [];
    if (!lists.has(name)) setAtPath(body, path, list);
    lists.set(name, list);
    list.push(value);
  }
  return body;
}

const acceptedFormKind = (request: FastifyRequest): FormKind | undefined => request.routeOptions.config[FORM];

const TYPED = Symbol('typed');
const PINS = Symbol('pins');

declare module 'fastify' {
  interface FastifyRequest {
    [TYPED]?: readonly (readonly [string, string])[];
    [PINS]?: ReadonlyMap<string, string>;
  }
  interface FastifyContextConfig {
    readonly [FORM]?: FormKind;
  }
}

/** The fields exactly as they were submitted, for showing the form again. */
export const submittedFieldsOf = (request: FastifyRequest): readonly (readonly [string, string])[] =>
  request[TYPED] ?? [];

export const pinFieldOf = (request: FastifyRequest, name: (typeof PIN_FIELDS)[number]): string | undefined =>
  request[PINS]?.get(name)?.trim();

/** Saves the submitted fields, copies the header fields to the headers, and returns the command's body. */
export function applyFormToRequest(request: FastifyRequest, sent: readonly (readonly [string, string])[]): Fields {
  request[PINS] ??= new Map(sent.filter(isPinField));
  const answered = applyAnswers(sent.filter((field) => !isPinField(field)));
  // A field's name can hold an id, as in `present.<id>`. The values are lowered when their command is validated.
  const entries = answered.map(([name, text]): readonly [string, string] => [lowerIds(name), text]);
  // An empty field is left, so that a form that is kept knows to ask for the new PIN again.
  if (request[PINS].has('new-pin')) entries.push(['new-pin', '']);
  request[TYPED] = entries;
  for (const [name, value] of entries) if (HEADERS[name] && value !== '') request.headers[HEADERS[name]] = value;
  return formToBody(entries);
}

/** Only routes that opt in accept forms. JSON routes refuse them. */
export function installFormParsers(server: FastifyInstance): void {
  server.addContentTypeParser(
    'application/x-www-form-urlencoded',
    { parseAs: 'string' },
    (request, text: string, done) => {
      // A file route gets the raw body. One-click unsubscribe (RFC 8058) arrives this way.
      if (takesFile(request)) return done(null, Readable.from([Buffer.from(text)]));
      if (acceptedFormKind(request) === undefined) return done(edgeRejections.UnsupportedMediaType());
      try {
        done(null, applyFormToRequest(request, [...new URLSearchParams(text)]));
      } catch (error) {
        done(error as Error);
      }
    },
  );
  // `ReadsForm` reads the body after the access guard has run, so that unauthorised callers cannot upload files.
  server.addContentTypeParser('multipart/form-data', (request, payload, done) => {
    if (acceptedFormKind(request) === 'file' || ANY_FORM in request.routeOptions.config) done(null, payload);
    else done(edgeRejections.UnsupportedMediaType());
  });
}
