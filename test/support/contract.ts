// Checks a service's responses strictly against its own OpenAPI document: no undocumented property, status or problem.
// Also derives invalid requests from valid ones.
import { randomUUID } from 'node:crypto';
import type { ValidateFunction } from 'ajv/dist/2020.js';
import { EventChecker } from './event-checker.ts';
import { inApi, newAjv, routesOf, type ApiDescription, type Operation, type Parameter, type Route } from './openapi.ts';
import { quickRequest } from './quick-request.ts';
import { THOROUGH } from './thorough.ts';

type Json = Readonly<Record<string, unknown>>;

export interface Exchange {
  readonly method: string;
  readonly url: URL;
  readonly sent: Headers;
  /** The request's JSON body, as text. */
  readonly body: string | undefined;
  readonly status: number;
  readonly headers: Headers;
  /** Undefined for a stream. */
  readonly text: string | undefined;
}

/** The same schema, but it rejects properties that it does not name. */
function closed(schema: unknown): unknown {
  if (Array.isArray(schema)) return schema.map(closed);
  if (typeof schema !== 'object' || schema === null) return schema;
  const inside = Object.fromEntries(Object.entries(schema).map(([keyword, value]) => [keyword, closed(value)]));
  const isObject = [(schema as Json)['type']].flat().includes('object');
  return isObject && 'properties' in schema && !('additionalProperties' in schema)
    ? { ...inside, additionalProperties: false }
    : inside;
}

/** Converts a parameter's text to the type in its schema. */
function valueOf({ type }: Json, text: string): unknown {
  if (type === 'array') return text.split(',');
  return type === 'integer' ? Number(text) : text;
}

const essenceOf = (headers: Headers): string => (headers.get('content-type') ?? '').split(';', 1)[0] as string;

/** Parses a body into its values: one or many, depending on the media type. */
function valuesIn(mediaType: string, text: string): unknown[] {
  if (mediaType === 'application/jsonl')
    return text
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line) as unknown);
  return [mediaType.endsWith('json') ? (JSON.parse(text) as unknown) : text];
}

export class Contract {
  /** The latest success of each route, by `METHOD path`. */
  readonly successes = new Map<string, Exchange>();
  /** The problems seen so far, as `METHOD path Name`. */
  readonly problems = new Set<string>();
  readonly faults = new Set<string>();
  /** For each command, by `METHOD path`: whether every acknowledgement so far had an `id`. */
  readonly alwaysHadId = new Map<string, boolean>();
  readonly routes: readonly Route[];
  private readonly patterns: readonly { readonly route: Route; readonly pattern: RegExp }[];
  /** Schemas that others refer to. */
  readonly schemas: ApiDescription['components']['schemas'];
  /** Compiled validators, cached because many routes share a response schema. */
  private readonly validators = new Map<string, ValidateFunction>();
  private readonly ajv = newAjv();
  private readonly dryRun: Operation['responses'][string] | undefined;
  readonly events: EventChecker;

  constructor(document: ApiDescription) {
    this.schemas = document.components.schemas;
    this.dryRun = document.components.responses['DryRun'];
    // The record's entries are left to the event checker.
    this.ajv.addSchema({ $id: 'api', components: closed({ schemas: { ...this.schemas, FeedEvent: {} } }) });
    this.events = new EventChecker(document);
    this.routes = routesOf(document);
    // If two routes match a path, the one with fewer parameters wins.
    this.patterns = this.routes
      .map((route) => ({ route, pattern: new RegExp(`^${route.path.replaceAll(/\{(\w+)\}/g, '(?<$1>[^/]+)')}$`) }))
      .toSorted((a, b) => a.route.path.split('{').length - b.route.path.split('{').length);
  }

  /** Intercepts every `fetch`, until the returned function is called. */
  listenIn(): () => void {
    const fetched = globalThis.fetch;
    globalThis.fetch = async (...[input, init]: Parameters<typeof fetch>) => {
      const response = await fetched(input, init);
      // Pages and their forms are not part of the API.
      if (new Headers(init?.headers).get('accept') === 'text/html' && essenceOf(response.headers) === 'text/html')
        return response;
      const { status, headers } = response;
      const text = essenceOf(headers) === 'text/event-stream' ? undefined : await response.clone().text();
      const body =
        typeof init?.body === 'string' && essenceOf(new Headers(init.headers)) !== 'text/csv' ? init.body : undefined;
      this.saw({
        method: init?.method ?? 'GET',
        url: new URL(String(input)),
        sent: new Headers(init?.headers),
        body,
        status,
        headers,
        text,
      });
      return response;
    };
    return () => {
      globalThis.fetch = fetched;
    };
  }

  /** Sends a request, and checks its answer. */
  async ask(url: string, { method = 'GET', headers, body }: RequestInit): Promise<void> {
    const sent = new Headers(headers);
    const text = body as string | undefined;
    const reply = await quickRequest(url, { method, headers: Object.fromEntries(sent), body: text });
    this.saw({ method, url: new URL(url), sent, body: text, ...reply });
  }

  saw(exchange: Exchange): void {
    const { method, url, status } = exchange;
    const { route, pattern } =
      this.patterns.find((one) => one.route.method === method.toLowerCase() && one.pattern.test(url.pathname)) ?? {};
    if (!route || !pattern) return void this.faults.add(`${method} ${url.pathname} is not described`);
    const id = `${method} ${route.path}`;
    for (const fault of this.answer(id, route.operation, exchange)) this.faults.add(`${id} ${status}: ${fault}`);
    if (status >= 300) return;
    this.successes.set(id, exchange);
    const inPath = pattern.exec(url.pathname)?.groups ?? {};
    for (const fault of this.request(id, route.operation, exchange, inPath))
      this.faults.add(`${id}, which was accepted: ${fault}`);
  }

  /** Checks one value of a streamed response against the route's schema. */
  streamed(id: string, value: unknown): void {
    const operation = this.routes.find(({ method, path }) => id === `${method.toUpperCase()} ${path}`)?.operation;
    const schema = operation?.responses[200]?.content?.['text/event-stream']?.schema ?? { not: {} };
    for (const fault of this.wrong(`${id} stream`, schema, value)) this.faults.add(`${id}: ${fault}`);
  }

  private *answer(
    id: string,
    { parameters, responses }: Operation,
    { status, headers, text }: Exchange,
  ): Generator<string> {
    const mediaType = essenceOf(headers);
    const isProblem = mediaType === 'application/problem+json';
    if (isProblem && text !== undefined) this.problems.add(`${id} ${(JSON.parse(text) as { name: string }).name}`);
    if (status === 500) yield `the service failed: ${text}`;
    const isDryRun =
      status === 200 && this.dryRun?.content?.[mediaType] && parameters.some((one) => 'x-response' in one);
    const response = isDryRun ? this.dryRun : responses[status];
    if (!response) return yield `the status is not described: ${text}`;
    for (const [name, header] of Object.entries(response.headers ?? {}))
      if (!headers.has(name) && !('required' in header && header.required === false))
        yield `the header ${name} is missing`;
    if (!response.content) return;
    const content = response.content[mediaType] ?? response.content['*/*'];
    if (!content) return yield `${mediaType} is not described`;
    const isFile = content === response.content['*/*'];
    if (text === undefined || isFile) return;
    for (const value of valuesIn(mediaType, text)) {
      if (typeof value === 'object' && value !== null && 'commandId' in value && 'events' in value)
        this.alwaysHadId.set(id, this.alwaysHadId.get(id) !== false && 'id' in value);
      const told = isProblem ? `${(value as { name: string }).name}: ` : '';
      for (const fault of this.wrong(`${id} ${status} ${mediaType}`, content.schema, value)) yield told + fault;
    }
  }

  private *request(
    id: string,
    { parameters, requestBody }: Operation,
    { url, sent, body }: Exchange,
    inPath: Readonly<Record<string, string>>,
  ): Generator<string> {
    const given = (one: Parameter): string | null | undefined =>
      one.in === 'path' ? inPath[one.name] : one.in === 'query' ? url.searchParams.get(one.name) : sent.get(one.name);
    for (const one of parameters) {
      const text = given(one);
      if (text === null || text === undefined) {
        if (one.required) yield `the parameter ${one.name} is missing`;
      } else
        for (const fault of this.wrong(`${id} ${one.in} ${one.name}`, one.schema, valueOf(one.schema, text)))
          yield `${one.name} ${fault}`;
    }
    for (const name of url.searchParams.keys()) {
      if (!parameters.some((one) => one.in === 'query' && one.name === name))
        yield `the parameter ${name} is not described`;
    }
    const schema = requestBody?.content['application/json']?.schema;
    if (body === undefined) {
      if (requestBody?.required && schema) yield 'the body is missing';
    } else if (schema) yield* this.wrong(`${id} body`, schema, JSON.parse(body));
  }

  private wrong(key: string, schema: Json, value: unknown): string[] {
    // Trying each of several hundred types would be slow, and would report why every other type does not fit.
    if (schema['$ref'] === '#/components/schemas/FeedEvent') return this.events.faultsOf(value);
    const validate = this.validators.get(key) ?? this.compiled(schema);
    this.validators.set(key, validate);
    const isRecord = schema['$ref'] === '#/components/schemas/RecordEntryPage';
    if (validate(value))
      return isRecord ? (value as { rows: unknown[] }).rows.flatMap((row) => this.events.faultsOf(row)) : [];
    return (validate.errors ?? []).map(
      ({ instancePath, message, params }) =>
        `${instancePath.replaceAll(/\d+/g, 'n')} ${message} ${JSON.stringify(params)}`,
    );
  }

  private compiled(schema: object): ValidateFunction {
    const text = JSON.stringify(schema);
    const validate = this.validators.get(text) ?? this.ajv.compile(inApi(closed(schema)));
    this.validators.set(text, validate);
    return validate;
  }
}

/** Invalid headers to add to a request that succeeded. */
const WRONG_HEADERS: readonly Readonly<Record<string, string | undefined>>[] = [
  { authorization: undefined },
  { authorization: 'Basic eA==' },
  { authorization: 'Bearer nonsense' },
  { 'idempotency-key': undefined },
  { 'idempotency-key': 'two words' },
  { 'if-match': 'yesterday' },
  { 'if-match': '"1"' },
  { 'biolithic-on-behalf-of': 'nobody' },
  { 'biolithic-on-behalf-of': '00000000-0000-4000-8000-000000000000' },
  { 'last-event-id': 'the last' },
  { 'if-none-match': '*' },
  { padding: 'x'.repeat(20_000) },
];
const WRONG_QUERIES: Readonly<Record<string, readonly string[]>> = {
  asOf: ['never', '2999-01-01T00:00:00Z', '999999999'],
  waitFor: ['soon', '999999999'],
  cursor: ['x'],
  limit: ['0', 'all'],
  after: ['-1', '999999999'],
};
const WRONG_BODIES = [
  '{',
  'null',
  '{}',
  '{"weather":"fine"}',
  '{"__proto__":1}',
  '['.repeat(100) + ']'.repeat(100),
  `{"list":[${'0,'.repeat(2_000)}0]}`,
  JSON.stringify({ name: 'x'.repeat(300_000) }),
  ...(THOROUGH ? ['[]', '7'] : []),
];
/** One of each type. test/faults/malformed-bodies.test.ts tries many more. */
const WRONG_TYPES = [undefined, null, 7, '', 'x', {}, [], true];
const WRONG_VALUES = THOROUGH ? [...WRONG_TYPES, -1, [7], [[]], [null], { x: 1 }, '2026-02-30T00:00:00Z'] : WRONG_TYPES;
const JSON_TYPE = { 'content-type': 'application/json' };

/**
 * Yields invalid variants of a request. `queries` are its route's query parameters, and `others` are other callers'
 * headers.
 */
export function* amiss(
  { method, url, sent, body }: Exchange,
  queries: readonly string[],
  others: readonly Readonly<Record<string, string>>[],
): Generator<readonly [url: string, RequestInit]> {
  const request = (headers: Readonly<Record<string, string | undefined>>, rest: RequestInit = {}): RequestInit => {
    const all = new Headers(sent);
    if (method !== 'GET') all.set('idempotency-key', randomUUID());
    for (const [name, value] of Object.entries(headers)) {
      if (value === undefined) all.delete(name);
      else all.set(name, value);
    }
    return { method, headers: all, ...(body === undefined ? {} : { body }), ...rest };
  };
  for (const headers of [{}, ...WRONG_HEADERS, ...others]) yield [url.href, request(headers)];
  const asked = queries.flatMap((name) => (WRONG_QUERIES[name] ?? ['.']).map((value) => `${name}=${value}`));
  for (const query of queries.length > 0 ? [...asked, 'weather=fine', '__proto__=x'] : [])
    yield [`${url.origin}${url.pathname}?${query}`, request({})];
  const parts = url.pathname.split('/');
  for (const at of parts.keys()) {
    if (!/[0-9]/.test(parts[at] as string)) continue;
    for (const other of [randomUUID(), 'x%20y', '%00', 'x'.repeat(200)])
      yield [`${url.origin}${parts.with(at, other).join('/')}${url.search}`, request({})];
  }
  if (method === 'GET') return;
  for (const wrong of WRONG_BODIES) yield [url.href, request(JSON_TYPE, { body: wrong })];
  yield [url.href, request({ 'content-type': 'application/xml' }, { body: '<a/>' })];
  const stated = Object.entries(JSON.parse(body ?? '{}') as Record<string, unknown>);
  for (const [name] of stated) {
    for (const value of WRONG_VALUES)
      yield [url.href, request(JSON_TYPE, { body: JSON.stringify({ ...Object.fromEntries(stated), [name]: value }) })];
  }
}
