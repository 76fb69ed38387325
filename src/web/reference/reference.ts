// The contents of the reference, read from the OpenAPI document, and the address at which each name is explained.
import { FAULT, type OpenApi, type Schema } from '#engine/http/openapi';
import { declaredRejections } from '#kernel';
import { listRoutes, schemasOf, type Route } from './routes.ts';
import { linkedTypes, partsOf, unfold, unfoldedName } from './schemas.ts';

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
}

export interface Reference {
  readonly routes: readonly Route[];
  readonly events: readonly EventEntry[];
  readonly refusals: ReadonlyMap<string, RefusalEntry>;
  /** The types that fields link to. All others are shown with their route or event. */
  readonly types: ReadonlyMap<string, Schema>;
  /** The address of every named type, wherever it is shown. */
  readonly typeAddresses: ReadonlyMap<string, string>;
  readonly dryRun: Schema;
  readonly problem: Schema;
}

export const typeHref = (name: string): string => `/docs/types#${name}`;
export const eventHref = (type: string): string => `/docs/events#${type}`;
export const refusalHref = (name: string): string => `/docs/refusals#${name}`;

export function readReference(api: OpenApi): Reference {
  const { schemas } = api.components;
  const named = (name: string): Schema => unfold({ $ref: name }, schemas);
  const [routes, events, dryRun, problem] = [listRoutes(api), listEvents(api), named('DryRun'), named('Problem')];
  const shown = [
    { href: '/docs/shared#dry-run', schema: dryRun },
    { href: '/docs/refusals', schema: problem },
    ...routes.flatMap((route) => schemasOf(route).map((schema) => ({ href: route.href, schema }))),
    ...events.map(({ type, data }) => ({ href: eventHref(type), schema: data })),
  ];
  const types = linkedTypes(
    shown.map(({ schema }) => schema),
    schemas,
  );
  const typeAddresses = new Map([...types.keys()].map((name) => [name, typeHref(name)]));
  typeAddresses.set('EventType', '/docs/events');
  for (const { href, schema } of shown)
    for (const name of partsOf(schema).flatMap((part) => unfoldedName(part) ?? []))
      if (!typeAddresses.has(name)) typeAddresses.set(name, href);
  return { routes, events, refusals: listRefusals(), types, typeAddresses, dryRun, problem };
}

const listEvents = ({ components: { schemas } }: OpenApi): EventEntry[] =>
  (schemas['EventType']?.oneOf ?? []).map(({ const: type, title, description = '' }) => ({
    type: String(type),
    name: String(title),
    meaning: description,
    data: {},
  }));

function listRefusals(): Map<string, RefusalEntry> {
  const declared = [...declaredRejections()].map(([name, [status, title, rule]]) => ({ name, status, title, rule }));
  const fault = { name: FAULT.name, status: FAULT.status, title: 'the service failed', rule: '' };
  const sorted = [...declared, fault].toSorted((a, b) => a.name.localeCompare(b.name, 'en'));
  return new Map(sorted.map((one) => [one.name, one]));
}

/** Where an operation id, a refusal, an event or a type is explained. `type-` in front of a name asks for the type. */
export function addressOf({ routes, refusals, events, typeAddresses }: Reference, name: string): string | undefined {
  if (refusals.has(name)) return refusalHref(name);
  const event = events.find((one) => one.type === name || one.name === name);
  if (event) return eventHref(event.type);
  return routes.find(({ id }) => id === name)?.href ?? typeAddresses.get(name.replace(/^type-/, ''));
}
