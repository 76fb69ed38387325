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

const BY_ACCESS: Record<Access['to'], readonly string[]> = {
  public: [],
  identified: ['TokenRequired'],
  linked: ['TokenRequired', 'NotLinked'],
  operator: ['TokenRequired', 'OperatorOnly'],
  roles: ['TokenRequired', 'RoleRequired'],
};

/** The response for a bug in the service, which is not a declared rejection. */
export const FAULT = { status: 500, name: 'InternalError', description: '`InternalError`: the service failed.' };

/** Refusals that many routes share. */
export const COMMON_REFUSALS: ReadonlySet<string> = new Set([...ALWAYS, ...COMMAND, ...BODY, ...READING, FAULT.name]);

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

/** A route's problem responses, by status. @throws Error for an undeclared rejection name, which is a bug */
export function describeProblemResponses(sources: ProblemSources, schemas: ApiSchemas): Record<string, ApiAnswer> {
  const names = new Set([
    ...ALWAYS,
    ...(sources.access ? BY_ACCESS[sources.access.to] : ['RefusedToAll']),
    ...(sources.command ? COMMAND : []),
    ...(sources.body ? BODY : []),
    ...(sources.file ? ['TooLarge', 'TooManyUploads', 'UnsupportedMediaType'] : []),
    ...(sources.reading ? READING : []),
    ...(sources.paging ? ['InvalidCursor'] : []),
    ...(sources.path && !sources.command ? ['NotFound'] : []),
    ...sources.rejects,
  ]);
  const declared = declaredRejections();
  const byStatus = new Map<number, string[]>();
  for (const name of names) {
    const [status] = declared.get(name) ?? [];
    if (status === undefined) throw new Error(`no rejection is named ${name}`);
    byStatus.set(status, [...(byStatus.get(status) ?? []), name]);
  }
  const problem = schemas.registerSchema('Problem', PROBLEM);
  const problemContentFor = (ofStatus: readonly string[]): Content => ({
    'application/problem+json': {
      schema: { allOf: [problem, { properties: { name: { enum: ofStatus, description: 'The refusal’s name.' } } }] },
    },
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
