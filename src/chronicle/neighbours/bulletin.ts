// The bulletin of news that communities share with their neighbours, and a strict parser for a neighbour's bulletin.
import { INSTANT, instantOf, type Instant } from '#kernel';
import { outboundRejections } from '#outbound';

/** The maximum number of items in each of a bulletin's lists. */
export const MAX_ITEMS = 5;

export interface Headline {
  /**
   * A protocol's code or a story's id. Links are built from the id, so that they can only point to the neighbour's
   * site.
   */
  readonly id: string;
  readonly title: string;
  readonly at: Instant;
}

export interface Rally {
  readonly title: string;
  readonly place: string;
  readonly until: Instant;
}

/** Each list is newest first. */
export interface Bulletin {
  readonly name: string;
  readonly rules: readonly Headline[];
  readonly stories: readonly Headline[];
  readonly rallies: readonly Rally[];
}

/** Longer than any name, title or place that a Biolithic service accepts. */
const MAX_TEXT_LENGTH = 1_000;
const ID = /^[a-z0-9][a-z0-9-]{0,63}$/;
/** Control characters, and Unicode characters that change the text direction. */
const UNPRINTABLE = /[\p{Cc}\u202a-\u202e\u2066-\u2069]+/gu;

function throwNotUnderstood(): never {
  throw outboundRejections.SiteNotUnderstood();
}

type Fields = Readonly<Record<string, unknown>>;

export const requireJsonObject = (value: unknown): Fields =>
  typeof value === 'object' && value !== null ? (value as Fields) : throwNotUnderstood();

function parseText(value: unknown): string {
  if (typeof value !== 'string' || value.length > MAX_TEXT_LENGTH) throwNotUnderstood();
  return value.toWellFormed().replace(UNPRINTABLE, ' ').trim() || throwNotUnderstood();
}

function parseInstant(value: unknown): Instant {
  const ms = typeof value === 'string' && INSTANT.test(value) ? Date.parse(value) : Number.NaN;
  return ms >= 0 && INSTANT.test(instantOf(ms)) ? instantOf(ms) : throwNotUnderstood();
}

const parseList = <T>(value: unknown, parseItem: (fields: Fields) => T): T[] =>
  Array.isArray(value)
    ? value.slice(0, MAX_ITEMS).map((item) => parseItem(requireJsonObject(item)))
    : throwNotUnderstood();

const parseHeadline = ({ id, title, at }: Fields): Headline => ({
  id: typeof id === 'string' && ID.test(id) ? id : throwNotUnderstood(),
  title: parseText(title),
  at: parseInstant(at),
});

const parseRally = ({ title, place, until }: Fields): Rally => ({
  title: parseText(title),
  place: parseText(place),
  until: parseInstant(until),
});

/**
 * Ignores unknown fields, since the neighbour may run a newer version.
 * @throws Rejection SiteNotUnderstood
 */
export function parseBulletin(json: unknown): Bulletin {
  const { name, rules, stories, rallies } = requireJsonObject(json);
  return {
    name: parseText(name),
    rules: parseList(rules, parseHeadline),
    stories: parseList(stories, parseHeadline),
    rallies: parseList(rallies, parseRally),
  };
}
