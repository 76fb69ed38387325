// The parameters and response headers of routes, for the OpenAPI document.
import { isDeepStrictEqual } from 'node:util';
import type { ApiSchemas, Schema } from './api-schemas.ts';
import { withTermDescription } from './api-terms.ts';
import type { RouteMetadata } from './metadata.ts';

export type Parameter = ReturnType<typeof defineParameter>;

const PATH_ID = { type: 'string', pattern: '^[A-Za-z0-9][A-Za-z0-9._:-]{0,127}$' };
const POSITION = { type: 'integer', minimum: 0 };
const defineParameter = (
  name: string,
  place: 'query' | 'header' | 'path',
  schema: Schema,
  description = '',
  required = false,
) => ({
  name,
  in: place,
  required: required || place === 'path',
  schema,
  description,
});

const AS_OF = defineParameter(
  'asOf',
  'query',
  { type: 'string' },
  'Read the past, with your current roles: a log position (`1200`), a time (`2147-04-14T09:30:00Z`), or a day (`2147-04-14`). A day means its end in the community’s time zone, and today means now. Default: now.',
);
const WAIT_FOR = defineParameter(
  'waitFor',
  'query',
  POSITION,
  'Wait briefly until the response reflects this log position. Without it, a read just after a command may not show the result yet.',
);
const IF_NONE_MATCH = defineParameter(
  'If-None-Match',
  'header',
  { type: 'string' },
  'The ETag of an earlier response. You get 304 if nothing has happened since, unless the response depends on the time.',
);
const IDEMPOTENCY_KEY = defineParameter(
  'Idempotency-Key',
  'header',
  { type: 'string', minLength: 1, maxLength: 255, pattern: '^[\\x21-\\x7e]+$' },
  'A unique key that you choose for each command. Resending the command with the same key returns the original response, so do that after a timeout, a 429 or a 503. The same key with another body is refused.',
  true,
);
const IF_MATCH = defineParameter(
  'If-Match',
  'header',
  { type: 'string' },
  'The ETag of your last read. The command is refused if its subject has changed since. Weak tags, lists and * are accepted.',
);
const LAST_EVENT_ID = defineParameter(
  'Last-Event-ID',
  'header',
  POSITION,
  'Id of the last event received. The feed resumes after it.',
);
const ON_BEHALF_OF = defineParameter(
  'Biolithic-On-Behalf-Of',
  'header',
  { type: 'string', format: 'uuid' },
  'Id of the party you are acting for.',
);
const DRY_RUN = {
  ...defineParameter(
    'Biolithic-Dry-Run',
    'header',
    { type: 'string', enum: ['true', 'false', '?1', '?0'] },
    'Set to `true` to see what the command would do, without doing it. You then get a `DryRun` instead of the usual response.',
  ),
  // OpenAPI cannot say that a header changes the response. If routes listed both, generated clients would have to
  // tell the two apart after every command.
  'x-response': { $ref: '#/components/responses/DryRun' },
};
const DRY_UPLOAD = defineParameter(
  DRY_RUN.name,
  'header',
  DRY_RUN.schema,
  'Set to `true` to check the file without recording anything.',
);

/** The parameters that many routes take, by their name in the document's components. */
const SHARED_PARAMETERS: Readonly<Record<string, Parameter>> = {
  AsOf: AS_OF,
  WaitFor: WAIT_FOR,
  IfNoneMatch: IF_NONE_MATCH,
  IdempotencyKey: IDEMPOTENCY_KEY,
  IfMatch: IF_MATCH,
  OnBehalfOf: ON_BEHALF_OF,
  DryRun: DRY_RUN,
};

export const sharedParameterName = (parameter: Parameter): string | undefined =>
  Object.keys(SHARED_PARAMETERS).find((name) => isDeepStrictEqual(SHARED_PARAMETERS[name], parameter));

export const POSITION_HEADERS = {
  'Biolithic-Position': { schema: POSITION, description: 'The log position this response reflects.' },
};
export const READ_HEADERS = {
  ...POSITION_HEADERS,
  'Biolithic-Stale-Since': {
    required: false,
    schema: { type: 'string', format: 'date-time' },
    description: 'Sent only while the log is unavailable. What happened after this time may be missing.',
  },
  ETag: { schema: { type: 'string' }, description: 'The position in quotes.' },
};

/** Whether a read supports If-None-Match. Files and streams do not. */
export const isConditional = ({ reading, answers }: RouteMetadata): boolean =>
  reading === true &&
  [undefined, 'application/atom+xml', 'text/calendar', 'text/markdown', 'text/plain'].includes(answers?.mediaType);

export function describeParameters(
  pathNames: readonly string[],
  metadata: RouteMetadata,
  command: Schema | undefined,
  schemas: ApiSchemas,
): Parameter[] {
  const found = pathNames.map((name) => {
    const { description, ...schema } = command?.properties?.[name] ?? withTermDescription(name, PATH_ID);
    return defineParameter(name, 'path', schema, metadata.pathIds?.[name] ?? description);
  });
  if (metadata.reading) found.push(AS_OF, WAIT_FOR);
  if (isConditional(metadata)) found.push(IF_NONE_MATCH);
  if (metadata.listing) {
    const listing = schemas.schemaFromClass(metadata.listing);
    for (const [name, { description, ...schema }] of Object.entries(listing.properties ?? {})) {
      const listed = schema.type === 'array' ? { style: 'form', explode: false } : {};
      found.push({
        ...defineParameter(name, 'query', schema, description, listing.required?.includes(name)),
        ...listed,
      });
    }
  }
  if (metadata.resumes) found.push(LAST_EVENT_ID);
  if (metadata.acting) found.push(IDEMPOTENCY_KEY, IF_MATCH, ON_BEHALF_OF, ...(metadata.takesFile ? [] : [DRY_RUN]));
  if (metadata.triesFile) found.push(DRY_UPLOAD);
  return found;
}
