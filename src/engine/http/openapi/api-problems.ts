// Works out which problem responses a route can give, for the OpenAPI document.
import { declaredRejections } from '#kernel';
import type { Access } from '../auth/access.ts';
import type { ApiSchemas, Schema } from './api-schemas.ts';
import type { ApiAnswer, Content } from './openapi.ts';

export interface ProblemSources {
  readonly access: Access | undefined;
  readonly command: boolean;
  readonly body: boolean;
  readonly file: boolean;
  readonly reading: boolean;
  readonly paging: boolean;
  readonly path: boolean;
  /** The rejections that the route declares with `@Rejects`. */
  readonly rejects: readonly string[];
}

const ALWAYS = [
  'MalformedRequest',
  'InvalidToken',
  'InvalidAccessKey',
  'AccessKeyNotAllowed',
  'NotRepresentative',
  'TooManyRequests',
  'TooSlow',
  'HeadersTooLarge',
  'Unavailable',
  'IssuerUnavailable',
];
const COMMAND = [
  'IdempotencyKeyRequired',
  'InvalidIdempotencyKey',
  'InvalidPrecondition',
  'NoDryRun',
  'IdempotencyKeyReused',
  'NothingToDo',
  'StreamChanged',
  'CommandTooLarge',
  'TooMuchContention',
  'LogUnavailable',
  'OutcomeUnknown',
  'ClockUntrusted',
  'ShuttingDown',
];
const BODY = ['NoDryRun', 'NotJson', 'NestedTooDeeply', 'ListTooLong', 'TooLarge', 'UnsupportedMediaType'];
const READING = ['InvalidAsOf', 'InvalidWaitFor', 'InstantInFuture', 'PositionBeyondHead', 'ViewLagging'];
const PAGING = ['InvalidCursor'];
const PATH = ['NotFound'];

const PROBLEM_JSON = 'application/problem+json';

const BY_ACCESS: Record<Access['to'], readonly string[]> = {
  public: [],
  identified: ['TokenRequired'],
  linked: ['TokenRequired', 'NotLinked'],
  operator: ['TokenRequired', 'OperatorOnly'],
  devices: ['TokenRequired', 'DeviceKeyRequired'],
  roles: ['TokenRequired', 'RoleRequired'],
};

/** The response for a bug in the service, which is not a declared rejection. */
export const FAULT = { status: 500, name: 'InternalError', description: '`InternalError`: the service failed.' };

/** Refusals that many routes share. */
export const COMMON_REFUSALS: ReadonlySet<string> = new Set([...ALWAYS, ...COMMAND, ...BODY, ...READING, FAULT.name]);

const SHARED_SETS = {
  '': [...ALWAYS, FAULT.name],
  Command: COMMAND,
  Body: BODY,
  Read: READING,
  Page: PAGING,
  Path: PATH,
  Token: BY_ACCESS.identified,
  Linked: BY_ACCESS.linked,
  Role: BY_ACCESS.roles,
};

/**
 * Names a response that many routes give, after its status and the sets of refusals in it: `Refused400CommandBody`.
 * A response with a route's own refusals has no such name.
 */
export function sharedNameOf(status: string, { content }: ApiAnswer): string | undefined {
  const { [PROBLEM_JSON]: problem, ...others } = content ?? {};
  const left = new Set(problem?.schema.allOf?.[1]?.properties?.['name']?.enum);
  if (!problem || Object.keys(others).length > 0) return undefined;
  const sets = Object.entries(SHARED_SETS).filter(([, names]) => names.filter((name) => left.delete(name)).length > 0);
  return left.size > 0 ? undefined : `Refused${status}${sets.map(([set]) => set).join('')}`;
}

/** The schema of `details` in some refusals. In all others, it is an object with any properties. */
export interface RefusalDetails {
  readonly refusals: readonly string[];
  readonly name: string;
  readonly schema: object;
}

const PROBLEM: Schema = {
  type: 'object',
  description: 'A refusal (RFC 9457).',
  properties: {
    type: { type: 'string', description: '`urn:biolithic:rejection:` followed by the refusal’s name.' },
    title: { type: 'string', description: 'A short summary of this kind of refusal.' },
    status: { type: 'integer', description: 'The refusal’s HTTP status code.' },
    detail: { type: 'string', description: 'What happened, in words for people to read.' },
    instance: { type: 'string', description: 'Identifies the request in the service’s own log.' },
    name: { type: 'string', description: 'The refusal’s name, for programs to match on.' },
    rule: { type: 'string', description: 'Why it was refused, and what you can do now.' },
    hint: {
      type: 'string',
      description:
        'For programmers: the field or route to use next. Only some refusals have one, and its wording may change.',
    },
    details: { type: 'object', description: 'The specifics of this refusal. The properties depend on its `name`.' },
    position: {
      type: 'integer',
      minimum: 1,
      description:
        'The refusal’s log position, if it was recorded. Pass it as `waitFor` to be sure that a read includes it, or ' +
        'to `GET /refusals/{refusal}` for an explanation.',
    },
  },
  required: ['type', 'title', 'status', 'detail', 'instance', 'name', 'rule', 'details'],
};

const withNames = (names: readonly string[], more: Schema['properties'] = {}): Schema => ({
  properties: { name: { enum: names, description: 'The refusal’s name.' }, ...more },
  required: ['name', ...Object.keys(more)],
});

/** A problem with one of these names. Where a refusal's details are described, its name selects them. */
function problemSchemaOf(names: readonly string[], details: readonly RefusalDetails[], schemas: ApiSchemas): Schema {
  const allOf = [schemas.registerSchema('Problem', PROBLEM), withNames(names)];
  const described = details.flatMap(({ refusals, name, schema }) => {
    const here = names.filter((one) => refusals.includes(one));
    if (here.length === 0) return [];
    const reference = schemas.registerSchema(name, schemas.resolveSchema(schema));
    return [withNames(here, { details: { ...reference, description: 'The specifics of this refusal.' } })];
  });
  if (described.length === 0) return { allOf };
  const others = names.filter((one) => !details.some(({ refusals }) => refusals.includes(one)));
  return { allOf: [...allOf, { anyOf: [...described, ...(others.length > 0 ? [withNames(others)] : [])] }] };
}

/** A route's problem responses, by status. @throws Error for an undeclared rejection name, which is a bug */
export function describeProblemResponses(
  sources: ProblemSources,
  details: readonly RefusalDetails[],
  schemas: ApiSchemas,
): Record<string, ApiAnswer> {
  const names = new Set([
    ...ALWAYS,
    ...(sources.access ? BY_ACCESS[sources.access.to] : ['RefusedToAll']),
    ...(sources.command ? COMMAND : []),
    ...(sources.body ? BODY : []),
    ...(sources.file ? ['TooLarge', 'TooManyUploads', 'UnsupportedMediaType'] : []),
    ...(sources.reading ? READING : []),
    ...(sources.paging ? PAGING : []),
    ...(sources.path && !sources.command ? PATH : []),
    ...sources.rejects,
  ]);
  const declared = declaredRejections();
  const byStatus = new Map<number, string[]>();
  for (const name of names) {
    const [status] = declared.get(name) ?? [];
    if (status === undefined) throw new Error(`no rejection is named ${name}`);
    byStatus.set(status, [...(byStatus.get(status) ?? []), name]);
  }
  const problemContentFor = (ofStatus: readonly string[]): Content => ({
    [PROBLEM_JSON]: { schema: problemSchemaOf(ofStatus, details, schemas) },
  });
  const responses: Record<string, ApiAnswer> = {
    [FAULT.status]: { description: FAULT.description, content: problemContentFor([FAULT.name]) },
  };
  for (const [status, ofStatus] of byStatus) {
    responses[status] = {
      description: ofStatus
        .map((name) => `\`${name}\`: ${(declared.get(name) as readonly [number, string, string])[1]}.`)
        .join(' '),
      ...(status === 503 || status === 429
        ? { headers: { 'Retry-After': { schema: { type: 'integer' }, description: 'How many seconds to wait.' } } }
        : {}),
      content: problemContentFor(ofStatus),
    };
  }
  return responses;
}
