// Searches the reference. A match in a name, a path or a summary ranks above one in a description or a field's name.
import { createSearchMatcher, toSearchable, wordsOf, type Searchable } from '#engine/kernel/search';
import { API_GROUPS } from './groups.ts';
import { eventHref, refusalHref, type Reference } from './reference.ts';
import { schemasOf, SHARED_PARAMETERS, type Route } from './routes.ts';
import { propertyNamesIn } from './schemas.ts';

interface Entry {
  readonly kind: string;
  readonly href: string;
  readonly title: string;
  /** Other names that it goes by. */
  readonly names?: readonly string[];
  readonly text?: string;
  readonly fields?: readonly string[];
  readonly route?: Route;
}

/** An entry, with those of its fields that match. */
export type Hit = Entry & { readonly fields: readonly string[] };

function listEntries({
  routes,
  events,
  refusals,
  types,
  typeAddresses,
  dryRun,
  problem,
  envelope,
}: Reference): Entry[] {
  const eventSchemas = new Set(events.map(({ name }) => `${name}Event`));
  const fieldsByType = new Map([...types, ['DryRun', dryRun], ['Problem', problem], ['EventEnvelope', envelope]]);
  return [
    ...API_GROUPS.map(({ page, name, description }) => ({
      kind: 'Group',
      href: `/docs/${page}`,
      title: name,
      text: description,
    })),
    ...routes.map((route) => ({
      kind: route.group.name,
      href: route.href,
      title: route.summary,
      names: [`${route.method} ${route.path}`, route.path, route.id],
      text: route.description,
      fields: [...route.parameters.map(({ name }) => name), ...schemasOf(route).flatMap(propertyNamesIn)],
      route,
    })),
    ...Object.values(SHARED_PARAMETERS)
      .flat()
      .map((name) => ({
        kind: 'Parameter',
        href: `/docs/shared#${name}`,
        title: name,
        text: routes.flatMap((route) => route.sharedParameters).find((one) => one.name === name)?.description ?? '',
      })),
    ...events.map(({ type, name, meaning, data }) => ({
      kind: 'Event',
      href: eventHref(type),
      title: type,
      names: [name, `${name}Event`],
      text: meaning,
      fields: propertyNamesIn(data),
    })),
    ...[...refusals.values()].map(({ name, title, rule, details = {} }) => ({
      kind: 'Refusal',
      href: refusalHref(name),
      title: name,
      text: `${title}. ${rule}`,
      fields: propertyNamesIn(details),
    })),
    ...[...typeAddresses]
      .filter(([name]) => !eventSchemas.has(name))
      .map(([name, href]) => ({
        kind: 'Type',
        href,
        title: name,
        fields: propertyNamesIn(fieldsByType.get(name) ?? {}),
      })),
  ];
}

/** Finds `NotOnRoll` by "not on roll" too. */
const searchable = (text: string): Searchable => toSearchable(`${text} ${text.replace(/(?<=[a-z])(?=[A-Z])/g, ' ')}`);

const spelling = (text: string): string => wordsOf(text).join('');

/** Drops a last e or s, so that "propose" finds "proposal", and "lots" finds "lot". */
const toStems = (query: string): string => query.replace(/(?<=\p{L}{3})[es]\b/giu, '');

export function createSearch(reference: Reference): (query: string) => Hit[] {
  const index = listEntries(reference).map((entry) => {
    const names = [entry.title, ...(entry.names ?? [])];
    const fields = [...new Set(entry.fields)];
    return {
      entry,
      fields,
      spellings: names.map(spelling),
      head: searchable(names.join(' ')),
      all: searchable([...names, entry.text, ...fields].join(' ')),
    };
  });
  return (query) => {
    const [matches, typed] = [createSearchMatcher(toStems(query)), spelling(query)];
    const words = wordsOf(toStems(query));
    if (typed === '') return [];
    const hits = index
      .filter(({ all }) => matches(all))
      .map(({ entry, fields, spellings, head }) => {
        const named = fields.filter((field) => field.toLowerCase().includes(typed));
        const tests = [
          spellings.includes(typed),
          words.every((word) => head.includes(` ${word}`)),
          matches(head),
          named.some((field) => field.toLowerCase() === typed),
          true,
        ];
        return { ...entry, fields: named, rank: tests.indexOf(true) };
      });
    return hits.toSorted((a, b) => a.rank - b.rank);
  };
}
