// The contents of the reference, read from the OpenAPI document, and the address at which each name is explained.
import { FAULT, type OpenApi, type Schema } from '#engine/http/openapi';
import { declaredRejections } from '#kernel';
import { listRoutes, schemasOf, type Route } from './routes.ts';
import { linkedTypes, partsOf, unfold, unfoldedName, type Types } from './schemas.ts';

export interface EventEntry {
  /** The versioned name, as on the feed. */
  readonly type: string;
  /** The short name, as in a command's response. */
  readonly name: string;
  readonly meaning: string;
  readonly data: Schema;
}

export interface RefusalEntry {
  readonly name: string;
  readonly status: number;
  readonly title: string;
  readonly rule: string;
  /** The schema of its `details`, if the document has one. */
  readonly details: Schema | undefined;
}

export interface Reference {
  readonly routes: readonly Route[];
  readonly events: readonly EventEntry[];
  readonly refusals: ReadonlyMap<string, RefusalEntry>;
  /** The types that fields link to. All others are shown with their route or event. */
  readonly types: ReadonlyMap<string, Schema>;
  /** The types that only events link to. */
  readonly eventOnlyTypes: ReadonlySet<string>;
  /** The address of every named type, wherever it is shown. */
  readonly typeAddresses: ReadonlyMap<string, string>;
  readonly dryRun: Schema;
  readonly problem: Schema;
  readonly envelope: Schema;
}

export const typeHref = (name: string): string => `/docs/types#${name}`;
export const eventHref = (type: string): string => `/docs/events#${type}`;
export const refusalHref = (name: string): string => `/docs/refusals#${name}`;

export function readReference({ paths, components }: OpenApi): Reference {
  // The feed's routes show what all events have, not a union of hundreds of types.
  const schemas: Types = { ...components.schemas, FeedEvent: components.schemas['EventEnvelope'] ?? {} };
  const named = (name: string): Schema => unfold({ $ref: name }, schemas);
  const dryRun = named('DryRun');
  const problem = named('Problem');
  const envelope = named('EventEnvelope');
  const routes = listRoutes(paths, schemas);
  const events = listEvents(schemas);
  const refusals = listRefusals(routes, schemas);
  const shown = [
    { href: '/docs/shared#dry-run', schema: dryRun },
    { href: '/docs/refusals#Problem', schema: problem },
    { href: eventHref('EventEnvelope'), schema: envelope },
    ...routes.flatMap((route) => schemasOf(route).map((schema) => ({ href: route.href, schema }))),
    ...refusals.flatMap(({ name, details }) => (details ? { href: refusalHref(name), schema: details } : [])),
  ];
  const ofRoutes = linkedTypes(
    shown.map(({ schema }) => schema),
    schemas,
  );
  const ofEvents = linkedTypes(
    events.map(({ data }) => data),
    schemas,
  );
  const types = new Map([...ofRoutes, ...ofEvents]);
  const typeAddresses = new Map([
    ...[...types.keys()].map((name) => [name, typeHref(name)] as const),
    ...events.map(({ name, type }) => [`${name}Event`, eventHref(type)] as const),
    ['EventType', '/docs/events'],
  ]);
  for (const { href, schema } of shown)
    for (const name of partsOf(schema).flatMap((part) => unfoldedName(part) ?? []))
      if (!typeAddresses.has(name)) typeAddresses.set(name, href);
  return {
    routes,
    events,
    refusals: new Map(refusals.map((one) => [one.name, one])),
    types,
    eventOnlyTypes: new Set([...ofEvents.keys()].filter((name) => !ofRoutes.has(name))),
    typeAddresses,
    dryRun,
    problem,
    envelope,
  };
}

const listEvents = (schemas: Types): EventEntry[] =>
  (schemas['EventType']?.oneOf ?? []).map(({ const: type, title, description = '' }) => ({
    type: String(type),
    name: String(title),
    meaning: description,
    data: unfold(schemas[`${String(title)}Event`]?.allOf?.at(-1)?.properties?.['data'] ?? {}, schemas),
  }));

function listRefusals(routes: readonly Route[], schemas: Types): RefusalEntry[] {
  const detailsByName = new Map(routes.flatMap(({ refusalDetails }) => refusalDetails));
  const fault = [FAULT.name, [FAULT.status, 'the service failed', '']] as const;
  return [...declaredRejections(), fault]
    .map(([name, [status, title, rule]]) => {
      const details = detailsByName.get(name);
      return { name, status, title, rule, details: details && unfold(details, schemas) };
    })
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
}

/**
 * Where an operation id, a path's first segment, a refusal, an event or a type is explained.
 * `type-` in front of a name asks for the type.
 */
export function addressOf({ routes, refusals, events, typeAddresses }: Reference, name: string): string | undefined {
  if (refusals.has(name)) return refusalHref(name);
  const event = events.find((one) => one.type === name || one.name === name);
  if (event) return eventHref(event.type);
  const route = routes.find(({ id, path }) => id === name || path.split('/')[1] === name);
  return route?.href ?? typeAddresses.get(name.replace(/^type-/, ''));
}
