// Cuts the finished OpenAPI document down to some operations and events, and the components that these reach.
import type { Schema } from './api-schemas.ts';
import type { OpenApi } from './openapi.ts';

export interface ApiSubset {
  readonly description: string;
  /** By their ids. */
  readonly operations: readonly string[];
  /** By their short names. */
  readonly events: readonly string[];
}

export type ServedApi = Omit<OpenApi, 'paths' | 'components'> & {
  readonly paths: Record<string, Record<string, { readonly operationId: string; readonly tags: readonly string[] }>>;
  readonly components: Record<string, Record<string, object>>;
};

const keep = <T>(record: Readonly<Record<string, T>>, isKept: (value: T, key: string) => boolean) =>
  Object.fromEntries(Object.entries(record).filter(([key, value]) => isKept(value, key)));

/** These two list every event, so they would bring all of them along. */
function withFewerEvents(schemas: Readonly<Record<string, Schema>>, events: readonly string[]) {
  const { FeedEvent, EventType } = schemas;
  const types = EventType?.oneOf?.filter(({ title }) => events.includes(String(title))) ?? [];
  const mapping = Object.fromEntries(types.map((one) => [one['const'], `#/components/schemas/${one['title']}Event`]));
  const oneOf = Object.values(mapping).map(($ref) => ({ $ref }));
  return {
    ...schemas,
    FeedEvent: { ...FeedEvent, oneOf, discriminator: { propertyName: 'type', mapping } },
    EventType: { ...EventType, description: 'The types of event that this document describes.', oneOf: types },
  };
}

export function toSubset(api: ServedApi, { description, operations, events }: ApiSubset): ServedApi {
  const paths = Object.entries(api.paths)
    .map(([path, methods]) => [path, keep(methods, ({ operationId }) => operations.includes(operationId))] as const)
    .filter(([, methods]) => Object.keys(methods).length > 0);
  const schemas = withFewerEvents(api.components['schemas'] as Record<string, Schema>, events);
  const all: ServedApi['components'] = { ...api.components, schemas };
  // The loop also visits what it adds.
  const reached = new Set<unknown>([paths, schemas.EventType, ...Object.values(all['securitySchemes'] ?? {})]);
  for (const part of reached)
    for (const [, kind = '', name = ''] of JSON.stringify(part).matchAll(/"#\/components\/(\w+)\/([^"]+)"/g))
      reached.add(all[kind]?.[name]);
  const components = Object.entries(all).map(([kind, parts]) => [kind, keep(parts, (part) => reached.has(part))]);
  const tags = paths.flatMap(([, methods]) => Object.values(methods).flatMap((one) => one.tags));
  return {
    ...api,
    info: { ...api.info, description: `${api.info.description} ${description}` },
    tags: api.tags.filter(({ name }) => tags.includes(name)),
    paths: Object.fromEntries(paths),
    components: Object.fromEntries(components),
  };
}
