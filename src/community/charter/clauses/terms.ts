// What the kinds of clause have in common. Clauses are stored in events, so older ones lack fields that were added later.
import type { Duration } from '#kernel';

export interface ClauseOfKind<Kind extends string> {
  readonly kind: Kind;
  /** Unique within its protocol. */
  readonly id: string;
}

export interface OnMaterials {
  /** Material codes from the community's catalogue. */
  readonly materials: readonly string[] | 'all';
}

/** A clause that limits who may receive the materials. It also covers products made from them. */
export interface Restriction extends OnMaterials {
  /** If true, products made from the materials are exempt. */
  readonly freesProducts?: boolean;
}

/** Whether a clause, or a barrier's scope, covers the material. */
export const coversMaterial = ({ materials }: OnMaterials, material: string): boolean =>
  materials === 'all' || materials.includes(material);

/** Maps an id to its replacement, or to undefined to drop it. */
export type ReplaceId = (id: string) => string | undefined;

export const replaceIds = (ids: readonly string[], replace: ReplaceId): string[] => [
  ...new Set(ids.flatMap((id) => replace(id) ?? [])),
];

export const replaceExceptions = <C extends { readonly exceptions?: readonly string[] }>(
  clause: C,
  replace: ReplaceId,
): C => (clause.exceptions ? { ...clause, exceptions: replaceIds(clause.exceptions, replace) } : clause);

const UNITS = ['days', 'hours', 'minutes', 'seconds'] as const;
export const describeDuration = (duration: Duration): string =>
  UNITS.flatMap((unit) =>
    duration[unit] ? [`${duration[unit]} ${duration[unit] === 1 ? unit.slice(0, -1) : unit}`] : [],
  ).join(' ') || 'no time';

export const joinWords = (words: readonly string[], last: 'and' | 'or'): string =>
  words.length < 2 ? words.join('') : `${words.slice(0, -1).join(', ')} ${last} ${words.at(-1)}`;

/** An exception frees a party from this kind of duty. It does not say that the party may have the material. */
export const allowsExceptions = (
  { exceptions = [] }: { readonly exceptions?: readonly string[] },
  { party }: { readonly party: string },
) => (exceptions.includes(party) ? 'in-kind' : 'nothing');
