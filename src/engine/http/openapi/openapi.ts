// Generates the OpenAPI document from existing declarations: routes from Nest, bodies from class-validator, rows from
// the views, and problems from the rejections.
import type { INestApplication } from '@nestjs/common';
import type { Access } from '../auth/access.ts';
import { registerEventSchemas, type ApiEvents } from './api-events.ts';
import { tagsOf, type ApiGroup } from './api-groups.ts';
import { listApiRoutes, type ApiRoute } from './api-routes.ts';
import { ApiSchemas, type Schema } from './api-schemas.ts';
import { withTermDescription, withTermDescriptions } from './api-terms.ts';
import { Acknowledgement } from '../responses/answer.ts';
import { DRY_RUN_TYPE, DryRun } from '../commands/dry-run.ts';
import type { ResponseShape, RouteMetadata } from './metadata.ts';
import { docOf } from '#validation';
import { describeProblemResponses, type ProblemSources } from './api-problems.ts';
import { TOTAL } from '../responses/totals.ts';

/** Bodies by media type. */
export type Content = Readonly<Record<string, { readonly schema: Schema }>>;

export interface ApiAnswer {
  readonly description: string;
  readonly headers?: Readonly<Record<string, { readonly schema: Schema; readonly description: string }>>;
  readonly content?: Content;
}

type Answers = Readonly<Record<string, ApiAnswer>>;
type Parameter = ReturnType<typeof defineParameter>;

export interface Operation {
  readonly operationId: string;
  readonly tags: readonly string[];
  readonly summary: string | undefined;
  readonly description: string;
  readonly security: readonly object[];
  readonly parameters: readonly Parameter[];
  readonly requestBody: { readonly required: boolean; readonly content: Content } | undefined;
  readonly responses: Answers;
}

export type OpenApi = ReturnType<typeof describeApi>;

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
  { anyOf: [POSITION, { type: 'string', format: 'date-time' }, { type: 'string', format: 'date' }] },
  'Read the past: a log position, a time, or the end of a day in the community’s time zone. Default: now.',
);
const WAIT_FOR = defineParameter(
  'waitFor',
  'query',
  POSITION,
  'Wait briefly until the answer reflects this log position.',
);
const IF_NONE_MATCH = defineParameter(
  'If-None-Match',
  'header',
  { type: 'string' },
  'The ETag of an earlier answer. You get 304 if nothing has happened since, unless the answer depends on the time.',
);
const IDEMPOTENCY_KEY = defineParameter(
  'Idempotency-Key',
  'header',
  { type: 'string', minLength: 1, maxLength: 255, pattern: '^[\\x21-\\x7e]+$' },
  'A unique key that you choose for each command. Reuse it when you resend the command.',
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
const DRY_RUN = defineParameter(
  'Biolithic-Dry-Run',
  'header',
  { type: 'string', enum: ['true', 'false', '?1', '?0'] },
  'Set to `true` to see what the command would do, without doing it.',
);
const POSITION_HEADERS = {
  'Biolithic-Position': { schema: POSITION, description: 'The log position this answer reflects.' },
};
const READ_HEADERS = {
  ...POSITION_HEADERS,
  ETag: { schema: { type: 'string' }, description: 'The position in quotes.' },
};

const ACCESS_WORDS: Record<Access['to'], (access: Access) => string> = {
  public: () => 'No token is required.',
  identified: () => 'Requires a valid token.',
  linked: () => 'Requires the token of a person known to this community.',
  operator: () => 'Requires the operator’s token.',
  roles: (access) => `Requires one of these roles: ${'roles' in access ? access.roles.join(', ') : ''}.`,
};

const READ_KEY_WORDS = 'A read key opens it too, without anything about people or storage places.';

const DESCRIPTION =
  'Governance and custody for communities that reclaim waste and mean to keep it. ' +
  'Refusals are problem details (RFC 9457) with a name and the rule they rest on.';

/** The rejections that a global guard adds to a route, given its path. */
export type RejectionsByPath = (path: string) => readonly string[];

export function describeApi(
  app: INestApplication,
  events: ApiEvents,
  byPath: RejectionsByPath,
  groups: readonly ApiGroup[],
) {
  const schemas = new ApiSchemas();
  const paths: Record<string, Record<string, Operation>> = {};
  for (const { metadata, ...route } of listApiRoutes(app)) {
    const rejects = [...(metadata.rejects ?? []), ...byPath(route.path)];
    (paths[route.path] ??= {})[route.method] = describeOperation(
      { ...route, metadata: { ...metadata, rejects } },
      schemas,
      tagsOf(groups, route.id),
    );
  }
  registerEventSchemas(events, schemas);
  return {
    openapi: '3.1.0',
    info: { title: 'Biolithic', description: DESCRIPTION, version: '1', contact: {} },
    tags: groups.map(({ name, description }) => ({ name, description })),
    servers: [],
    paths,
    components: {
      securitySchemes: {
        bearer: { type: 'http', scheme: 'bearer', bearerFormat: 'JWT' },
        readKey: { type: 'http', scheme: 'bearer', description: 'A read key from `POST /access-keys`.' },
      },
      schemas: schemas.collectComponents(),
    },
  };
}

function describeOperation(route: ApiRoute, schemas: ApiSchemas, tags: readonly string[]): Operation {
  const { method, path, metadata, access } = route;
  const pathNames = [...path.matchAll(/\{([^}]+)\}/g)].map(([, name]) => name as string);
  const forPeople = access ? ACCESS_WORDS[access.to](access) : 'Open to nobody.';
  const takesReadKey = metadata.accessKeys === 'read';
  const words = takesReadKey ? `${forPeople} ${READ_KEY_WORDS}` : forPeople;
  const command = metadata.command && schemas.schemaFromClass(metadata.command);
  return {
    operationId: route.id,
    tags,
    summary: metadata.summary,
    description: metadata.description === undefined ? words : `${metadata.description} ${words}`,
    security: [
      ...(access && access.to !== 'public' ? [] : [{}]),
      { bearer: [] },
      ...(takesReadKey ? [{ readKey: [] }] : []),
    ],
    parameters: describeParameters(pathNames, metadata, command, schemas),
    requestBody: describeRequestBody(pathNames, metadata, command, schemas),
    responses: mergeResponses(
      describeSuccessResponses(route, schemas),
      describeOtherResponses(metadata, schemas),
      describeProblemResponses(toProblemSources(method, pathNames, metadata, access), schemas),
    ),
  };
}

function describeParameters(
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
  return found;
}

function describeRequestBody(
  pathNames: readonly string[],
  metadata: RouteMetadata,
  command: Schema | undefined,
  schemas: ApiSchemas,
): Operation['requestBody'] {
  if (metadata.takesFile) {
    return { required: true, content: { '*/*': { schema: { type: 'string', format: 'binary' } } } };
  }
  if (!command || !metadata.command) return undefined;
  const properties = Object.fromEntries(
    Object.entries(command.properties ?? {}).filter(([name]) => !pathNames.includes(name)),
  );
  const required = (command.required ?? []).filter((name) => !pathNames.includes(name));
  const schema: Schema = {
    type: 'object',
    properties,
    additionalProperties: false,
    ...(required.length > 0 ? { required } : {}),
  };
  return {
    required: required.length > 0,
    content: { 'application/json': { schema: schemas.registerSchema(metadata.command.name, schema) } },
  };
}

function describeOtherResponses({ answers, alsoAnswers }: RouteMetadata, schemas: ApiSchemas): Answers {
  if (!answers || !alsoAnswers) return {};
  const { status, description } = alsoAnswers;
  return { [status]: { description, content: { 'application/json': { schema: responseSchemaOf(answers, schemas) } } } };
}

/** Merges sets of responses. Those with the same status are combined, keeping the media types of both. */
function mergeResponses(...parts: readonly Answers[]): Answers {
  const all: Record<string, ApiAnswer> = {};
  for (const [status, answer] of parts.flatMap(Object.entries<ApiAnswer>)) {
    const before = all[status];
    all[status] = before
      ? {
          description: `${before.description} ${answer.description}`,
          headers: { ...before.headers, ...answer.headers },
          content: { ...before.content, ...answer.content },
        }
      : answer;
  }
  return all;
}

function describeSuccessResponses({ status: succeeded, metadata }: ApiRoute, schemas: ApiSchemas): Answers {
  const { status = succeeded, mediaType = 'application/json' } = metadata.answers ?? {};
  const schema = metadata.answers
    ? responseSchemaOf(metadata.answers, schemas)
    : metadata.acting
      ? schemas.registerClass(Acknowledgement)
      : {};
  const headers = isConditional(metadata)
    ? READ_HEADERS
    : metadata.reading || metadata.acting
      ? POSITION_HEADERS
      : undefined;
  const foretold =
    metadata.acting && !metadata.takesFile ? { [DRY_RUN_TYPE]: { schema: schemas.registerClass(DryRun) } } : {};
  const answer = {
    description: metadata.summary ?? 'Done.',
    ...(headers ? { headers } : {}),
    content: { [mediaType]: { schema }, ...foretold },
  };
  return {
    [status]: answer,
    ...(isConditional(metadata) ? { 304: { description: 'Nothing has happened since.' } } : {}),
  };
}

/** Whether a read supports If-None-Match. Files and streams do not. */
const isConditional = ({ reading, answers }: RouteMetadata): boolean =>
  reading === true &&
  [undefined, 'application/atom+xml', 'text/calendar', 'text/markdown', 'text/plain'].includes(answers?.mediaType);

function responseSchemaOf({ name, of, as }: ResponseShape, schemas: ApiSchemas): Schema {
  const resolved = schemas.resolveSchema(of);
  const one = name === undefined ? resolved : schemas.registerSchema(name, resolved);
  if (as === 'one') return one;
  const rowName = one.$ref?.split('/').at(-1);
  if (rowName === undefined) throw new Error('the rows of a list need a name');
  if (as === 'list') return schemas.registerSchema(`${rowName}List`, { type: 'array', items: one });
  return schemas.registerSchema(`${rowName}Page`, {
    type: 'object',
    properties: withTermDescriptions({
      rows: { type: 'array', items: one, description: 'The entries on this page.' },
      next: { type: 'string' },
      ...(as === 'counted page' ? { total: TOTAL } : {}),
    }),
    required: ['rows'],
  });
}

function toProblemSources(
  method: string,
  pathNames: readonly string[],
  metadata: RouteMetadata,
  access: Access | undefined,
): ProblemSources {
  return {
    access,
    command: metadata.acting === true,
    body: metadata.command !== undefined && method !== 'get',
    file: metadata.takesFile === true,
    reading: metadata.reading === true,
    paging: metadata.listing !== undefined && docOf(metadata.listing, 'cursor') !== undefined,
    path: pathNames.length > 0,
    rejects: metadata.rejects ?? [],
  };
}
