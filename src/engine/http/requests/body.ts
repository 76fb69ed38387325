// Parses request bodies. JSON is checked so that it is safe to process, and files are passed on unread.
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { FILE } from './file-content.ts';
import { edgeRejections } from '../problems/rejections.ts';

/** The maximum nesting depth of objects and arrays. */
const MAX_JSON_DEPTH = 32;

/** Names that every object inherits. Validation would mistake them for known properties. */
export const isForbiddenName = (name: string): boolean => name === 'prototype' || name in Object.prototype;

/**
 * The most entries in a list, or properties in an object. Validation checks every entry before it checks the list's own
 * limit, and its time grows with the square of an object's size.
 */
const MAX_LIST_LENGTH = 2_000;

/** Text that cannot be stored or hashed as canonical JSON: unpaired surrogates, NUL. */
const isUnstorableText = (text: string): boolean => !text.isWellFormed() || text.includes('\0');

function assertSafeJson(value: unknown, depth: number): void {
  if (typeof value === 'string') {
    if (isUnstorableText(value)) throw edgeRejections.NotJson({ why: 'text with unpaired surrogates or NUL' });
  } else if (typeof value === 'number') {
    // JSON.parse reads 1e999 as Infinity.
    if (!Number.isFinite(value)) throw edgeRejections.NotJson({ why: 'a number out of range' });
  } else if (typeof value === 'object' && value !== null) {
    if (depth > MAX_JSON_DEPTH) throw edgeRejections.NestedTooDeeply({ deepest: MAX_JSON_DEPTH });
    if (Array.isArray(value)) {
      if (value.length > MAX_LIST_LENGTH) throw edgeRejections.ListTooLong({ longest: MAX_LIST_LENGTH });
      for (const item of value) assertSafeJson(item, depth + 1);
      return;
    }
    const names = Object.keys(value);
    if (names.length > MAX_LIST_LENGTH) throw edgeRejections.ListTooLong({ longest: MAX_LIST_LENGTH });
    for (const name of names) {
      if (isForbiddenName(name) || isUnstorableText(name))
        throw edgeRejections.NotJson({ why: 'a forbidden property name' });
      assertSafeJson((value as Record<string, unknown>)[name], depth + 1);
    }
  }
}

const UTF_8 = new TextDecoder('utf-8', { fatal: true });

/** Returns undefined for an empty body. @throws Rejection NotJson, NestedTooDeeply */
export function parseJsonBody(bytes: Buffer): unknown {
  if (bytes.length === 0) return undefined;
  let value: unknown;
  try {
    value = JSON.parse(UTF_8.decode(bytes));
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw edgeRejections.NotJson({ why: 'not UTF-8' });
    // The rest of the parser's message is left out because it quotes the body.
    const [, line, column] = /\(line (\d+) column (\d+)\)$/.exec(error.message) ?? [];
    throw edgeRejections.NotJson({
      why: 'a syntax error, such as a missing quote or a comma too many',
      ...(line && { line: Number(line), column: Number(column) }),
    });
  }
  assertSafeJson(value, 1);
  return value;
}

export const takesFile = (request: FastifyRequest): boolean => FILE in request.routeOptions.config;

/** Replaces Fastify's body parsers with ours. */
export function installBodyParsers(server: FastifyInstance): void {
  server.removeAllContentTypeParsers();
  server.addContentTypeParser('application/json', { parseAs: 'buffer' }, (request, bytes: Buffer, done) => {
    if (takesFile(request)) return done(edgeRejections.UnsupportedMediaType());
    try {
      done(null, parseJsonBody(bytes));
    } catch (error) {
      done(error as Error);
    }
  });
  server.addContentTypeParser('*', (request, payload, done) => {
    // Refuse multipart forms, whose boundary lines would be stored as part of the file.
    const isForm = request.headers['content-type']?.toLowerCase().startsWith('multipart/') === true;
    if (takesFile(request) && !isForm) done(null, payload);
    else done(edgeRejections.UnsupportedMediaType());
  });
}
