// Detects patterns in what a party and its affiliates did. A pattern is only an observation: nothing is scored, and no
// rule depends on it. Members' reports are ignored, because they are unverified.
import { msOf } from '#kernel';
import type { Read, ReaderOf } from '#runtime';
import type { Entry, siphoningTables } from './siphoning.tables.ts';

export type SiphoningTables = ReaderOf<typeof siphoningTables>;
export type TallyRow = Read<typeof siphoningTables.tally.columns>;

export const PATTERN_KINDS = ['repeated-tries', 'asked-by-affiliate', 'through-a-member'] as const;
type PatternKind = (typeof PATTERN_KINDS)[number];

export interface Pattern {
  readonly kind: PatternKind;
  readonly material: string;
  /** The party whose request for the material was refused. */
  readonly party: string;
  /**
   * The party that asked for the material or received it after that refusal: the same party, or one of its affiliates.
   */
  readonly later: string;
}

/**
 * One request, refusal or handover that is part of a pattern. On a handover, `member` is the member who handed over or
 * sold the material.
 */
export type PatternEntry = Entry & { readonly member?: string };

export interface PatternWithEntries extends Pattern {
  /** Oldest first. */
  readonly entries: readonly PatternEntry[];
  readonly hasMore: boolean;
}

/** How many of a pattern's latest entries are shown, in addition to the refusals that preceded them. */
export const LATEST_ENTRIES = 10;

/**
 * Finds suspicious patterns, such as an affiliate asking for a material that a party was refused.
 * @param tallies the totals of one party and its affiliates, and of nobody else
 */
export function findPatterns({ followed }: SiphoningTables, tallies: readonly TallyRow[]): Pattern[] {
  const byMaterial = Map.groupBy(tallies, ({ material }) => material);
  return tallies.flatMap(({ party, material, refused, firstRefused }) => {
    if (firstRefused === null) return [];
    return (byMaterial.get(material) ?? []).flatMap(({ party: later, lastAsked, received }) => {
      const where = { party, receiver: later, material };
      const found: Record<PatternKind, boolean> = {
        'repeated-tries': later === party && refused > 1,
        'asked-by-affiliate': later !== party && lastAsked !== null && lastAsked > firstRefused,
        'through-a-member': received.length > 0 && followed.list({ where, limit: 1 }).rows.length > 0,
      };
      return PATTERN_KINDS.filter((kind) => found[kind]).map((kind) => ({ kind, material, party, later }));
    });
  });
}

type HandoverRow = Read<typeof siphoningTables.handover.columns>;

export const toHandoverEntry = ({ key: id, party, quantity, position, at }: HandoverRow): Entry => ({
  kind: 'handover',
  id,
  party,
  quantity,
  position,
  at,
});

export const byTime = (a: Entry, b: Entry): number => msOf(a.at) - msOf(b.at) || a.position - b.position;

function requestsAfterRefusal({ asking }: SiphoningTables, { kind, material, party, later }: Pattern) {
  const listEntries = (who: string, what: Entry['kind'], order: 'oldest' | 'newest', limit: number): Entry[] =>
    asking
      .list({ where: { party: who, material, kind: what }, order, limit })
      .rows.map(({ id, quantity, since, at }) => ({ kind: what, id, party: who, quantity, position: since, at }));
  const [first] = listEntries(party, 'refusal', 'oldest', 1);
  if (!first) return { entries: [], hasMore: false };
  const kinds = kind === 'repeated-tries' ? (['refusal'] as const) : (['refusal', 'request'] as const);
  const after = kinds
    .flatMap((what) => listEntries(later, what, 'newest', LATEST_ENTRIES + 1))
    .filter(({ position }) => position > first.position)
    .toSorted(byTime);
  return { entries: [first, ...after.slice(-LATEST_ENTRIES)], hasMore: after.length > LATEST_ENTRIES };
}

function handoversAfterRefusal({ followed, handover }: SiphoningTables, { material, party, later }: Pattern) {
  const where = { party, receiver: later, material };
  const { rows, next } = followed.list({ where, order: 'newest', limit: LATEST_ENTRIES });
  const entries = rows.flatMap(({ refusal, transfer, member }): PatternEntry[] => [
    refusal,
    { ...toHandoverEntry(handover.require(transfer)), member },
  ]);
  // Remove duplicates: if several handovers follow the same refusal, that refusal was listed once for each.
  const distinct = new Map(entries.map((entry) => [entry.id, entry]));
  return { entries: [...distinct.values()].toSorted(byTime), hasMore: next !== undefined };
}

export const withPatternEntries = (tables: SiphoningTables, pattern: Pattern): PatternWithEntries => ({
  ...pattern,
  ...(pattern.kind === 'through-a-member' ? handoversAfterRefusal : requestsAfterRefusal)(tables, pattern),
});
