// Searches the reference. A match in a name, a path or a summary ranks above one in a description or a field's name.
import { toSearchable, wordsOf, type Searchable } from '#engine/kernel/search';
import { API_GROUPS } from '#reference';
import { eventHref, refusalHref, type Reference } from './reference.ts';
import { schemasOf, PARAMETER_SECTIONS, SHARED_TOPICS, type Route } from './routes.ts';
import { propertyNamesIn } from './schemas.ts';
import { CHAPTERS } from './start/steps.ts';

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
    ...CHAPTERS.map(({ id, title, steps }) => ({
      kind: 'Start here',
      href: `/docs#${id}`,
      title,
      text: steps[0]?.text ?? '',
    })),
    ...SHARED_TOPICS.map(({ id, title, text }) => ({
      kind: 'What routes share',
      href: `/docs/shared#${id}`,
      title,
      text,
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
    ...Object.values(PARAMETER_SECTIONS)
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

const FILLERS = new Set(['a', 'an', 'the', 'how', 'to', 'do', 'i']);

/** The words to look for. A last e or s is dropped, so that "propose" finds "proposal", and "lots" finds "lot". */
const toStems = (query: string): string[] =>
  wordsOf(query)
    .filter((word) => !FILLERS.has(word))
    .map((word) => word.replace(/(?<=\p{L}{3})[es]$/u, ''));

/** Only the start of a word counts, or "lend" would find every calendar. */
const countFound = (words: readonly string[], text: Searchable): number =>
  words.filter((word) => text.includes(` ${word}`)).length;

/** Finds the entries that have all the words, or else as many of them as any entry has. */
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
    const words = toStems(query);
    const typed = spelling(query);
    const counts = index.map(({ all }) => countFound(words, all));
    const most = Math.max(1, ...counts);
    const hits = index
      .filter((_, at) => counts[at] === most)
      .map(({ entry, fields, spellings, head }) => {
        const named = fields.filter((field) => field.toLowerCase().startsWith(typed));
        const isInHead = countFound(words, head) === most;
        const tests = [
          spellings.includes(typed),
          isInHead && head.startsWith(` ${words[0]}`),
          isInHead,
          named.some((field) => field.toLowerCase() === typed),
          true,
        ];
        return { ...entry, fields: named, rank: tests.indexOf(true) };
      });
    return hits.toSorted((a, b) => a.rank - b.rank);
  };
}
