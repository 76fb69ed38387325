// Generates the OpenAPI document from existing declarations: routes from Nest, bodies from class-validator, rows from
// the views, and problems from the rejections.
import type { Access } from '../auth/access.ts';
import { registerEventSchemas, type ApiEvents } from './api-events.ts';
import { tagsOf, type ApiGroup } from './api-groups.ts';
import type { ApiRoute } from './api-routes.ts';
import { ApiSchemas, type Schema } from './api-schemas.ts';
import { withTermDescriptions } from './api-terms.ts';
import { describeParameters, isConditional, POSITION_HEADERS, READ_HEADERS, type Parameter } from './api-parameters.ts';
import { Acknowledgement } from '../responses/answer.ts';
import { DRY_RUN_TYPE, DryRun } from '../commands/dry-run.ts';
import type { ResponseShape, RouteMetadata } from './metadata.ts';
import { docOf } from '#validation';
import { describeProblemResponses, type ProblemSources, type RefusalDetails } from './api-problems.ts';
import { TOTAL } from '../responses/totals.ts';

/** Bodies by media type. */
export type Content = Readonly<Record<string, { readonly schema: Schema }>>;

export interface ApiAnswer {
  readonly description: string;
  readonly headers?: Readonly<Record<string, { readonly schema: Schema; readonly description: string }>>;
  readonly content?: Content;
}

type Answers = Readonly<Record<string, ApiAnswer>>;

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

const ACCESS_WORDS: Record<Access['to'], (access: Access) => string> = {
  public: () => 'No token is required.',
  identified: () => 'Requires a valid token.',
  linked: () => 'Requires the token of a person known to this community.',
  operator: () => 'Requires the operator’s token, from `biolithic token --operator`.',
  devices: () => 'Requires a device’s key, from `POST /devices`.',
  roles: (access) => `Requires one of these roles: ${'roles' in access ? access.roles.join(', ') : ''}.`,
};

const describeReadKey = ({ keyRight }: RouteMetadata): string =>
  `A read key${keyRight ? ` with \`${keyRight}\`` : ''} opens it too, without anything about people or storage places.`;

const DESCRIPTION =
  'Governance and custody for communities that reclaim waste and mean to keep it. ' +
  'Refusals are problem details (RFC 9457) with a name and the rule they rest on.';

export interface ApiSources {
  readonly routes: readonly ApiRoute[];
  readonly events?: ApiEvents | undefined;
  readonly groups?: readonly ApiGroup[] | undefined;
  /** For each global guard, the rejections that it adds to a route. */
  readonly guardRejections?: readonly ((path: string, hasFilter: (name: string) => boolean) => readonly string[])[];
  readonly refusalDetails?: readonly RefusalDetails[];
}

export function describeApi({
  routes,
  events = { types: [], definitions: {} },
  groups = [],
  guardRejections = [],
  refusalDetails = [],
}: ApiSources) {
  const schemas = new ApiSchemas();
  const paths: Record<string, Record<string, Operation>> = {};
  for (const { metadata, ...route } of routes) {
    const hasFilter = (name: string) => metadata.listing !== undefined && docOf(metadata.listing, name) !== undefined;
    const rejects = [...(metadata.rejects ?? []), ...guardRejections.flatMap((list) => list(route.path, hasFilter))];
    (paths[route.path] ??= {})[route.method] = describeOperation(
      { ...route, metadata: { ...metadata, rejects } },
      schemas,
      tagsOf(groups, route.id),
      refusalDetails,
    );
  }
  const dryRun = describeDryRun(schemas);
  registerEventSchemas(events, schemas);
  return {
    openapi: '3.1.0',
    info: { title: 'Biolithic', description: DESCRIPTION, version: '1', license: { name: 'MIT', identifier: 'MIT' } },
    tags: groups.map(({ name, description }) => ({ name, description })),
    servers: [{ url: '/', description: 'The service that this document came from.' }],
    paths,
    components: {
      securitySchemes: {
        bearer: { type: 'http', scheme: 'bearer', bearerFormat: 'JWT' },
        deviceKey: { type: 'http', scheme: 'bearer', description: 'A device’s key from `POST /devices`.' },
        readKey: { type: 'http', scheme: 'bearer', description: 'A read key from `POST /access-keys`.' },
      },
      responses: { DryRun: dryRun },
      schemas: schemas.collectComponents(),
    },
  };
}

function describeOperation(
  route: ApiRoute,
  schemas: ApiSchemas,
  tags: readonly string[],
  details: readonly RefusalDetails[],
): Operation {
  const { method, path, metadata, access } = route;
  const pathNames = [...path.matchAll(/\{([^}]+)\}/g)].flatMap(([, name]) => name ?? []);
  const forPeople = access ? ACCESS_WORDS[access.to](access) : 'Open to nobody.';
  const takesReadKey = metadata.accessKeys === 'read';
  const words = takesReadKey ? `${forPeople} ${describeReadKey(metadata)}` : forPeople;
  const command = metadata.command && schemas.schemaFromClass(metadata.command);
  return {
    operationId: route.id,
    tags,
    summary: metadata.summary,
    description: metadata.description === undefined ? words : `${metadata.description} ${words}`,
    security: [
      ...(access && access.to !== 'public' ? [] : [{}]),
      access?.to === 'devices' ? { deviceKey: [] } : { bearer: [] },
      ...(takesReadKey || (access?.to === 'public' && method === 'get') ? [{ readKey: [] }] : []),
    ],
    parameters: describeParameters(pathNames, metadata, command, schemas).map((parameter) =>
      access?.to === 'devices' && parameter.in === 'header' ? { ...parameter, required: false } : parameter,
    ),
    requestBody: describeRequestBody(pathNames, metadata, command, schemas),
    responses: mergeResponses(
      describeSuccessResponses(route, schemas),
      describeOtherResponses(metadata, schemas),
      describeProblemResponses(toProblemSources(method, pathNames, metadata, access), details, schemas),
    ),
  };
}

function describeRequestBody(
  pathNames: readonly string[],
  metadata: RouteMetadata,
  command: Schema | undefined,
  schemas: ApiSchemas,
): Operation['requestBody'] {
  if (metadata.takesFile) {
    // Without a `type`, as OpenAPI 3.1 has it for raw bytes: a client generated from `string` would not take a Blob.
    return { required: true, content: { '*/*': { schema: { contentMediaType: 'application/octet-stream' } } } };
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
  const headers = isConditional(metadata)
    ? READ_HEADERS
    : metadata.reading || metadata.acting
      ? POSITION_HEADERS
      : undefined;
  const answer = {
    description: metadata.summary ?? 'Done.',
    ...(headers ? { headers } : {}),
    content: { [mediaType]: { schema: successSchemaOf(metadata, schemas) } },
  };
  return {
    [status]: answer,
    ...(isConditional(metadata) ? { 304: { description: 'Nothing has happened since.' } } : {}),
  };
}

function successSchemaOf({ answers, acting, creates }: RouteMetadata, schemas: ApiSchemas): Schema {
  if (creates) {
    const of = typeof answers?.of === 'function' ? answers.of : Acknowledgement;
    const { properties, required = [], ...rest } = schemas.schemaFromClass(of);
    const id = { ...properties?.['id'], description: 'Id of what the command created.' };
    const name = of === Acknowledgement ? 'CreationAcknowledgement' : of.name;
    return schemas.registerSchema(name, { ...rest, properties: { ...properties, id }, required: [...required, 'id'] });
  }
  if (answers) return responseSchemaOf(answers, schemas);
  return acting ? schemas.registerClass(Acknowledgement) : {};
}

const describeDryRun = (schemas: ApiSchemas): ApiAnswer => ({
  description: 'What a command would do. It comes with status 200, in place of the usual response.',
  headers: POSITION_HEADERS,
  content: { [DRY_RUN_TYPE]: { schema: schemas.registerClass(DryRun) } },
});

function responseSchemaOf({ name, of, as }: ResponseShape, schemas: ApiSchemas): Schema {
  const resolved = schemas.resolveSchema(of);
  // Generators cannot follow a component that is only a reference to another.
  const one = name === undefined || resolved.$ref ? resolved : schemas.registerSchema(name, resolved);
  if (as === 'one') return one;
  const rowName = name ?? one.$ref?.split('/').at(-1);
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
