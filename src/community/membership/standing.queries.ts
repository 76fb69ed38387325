// What may be read of suspensions and relinkings, and whom they wait for.
import { maySee, type Instant, type Viewer } from '#kernel';
import type { Page } from '#runtime';
import type { CommunityTables, Open, Paging } from '../directory/community.queries.ts';
import type { MovedRow } from '../directory/community.view.ts';
import type { AppealFinding, Gone, Misconduct } from './member-suspension.ts';
import type { Somebody } from '../directory/viewer.ts';
import { eachShown } from '../directory/visible-page.ts';

export const SUSPENSION_STATES = ['moved', 'suspended', 'appealed', 'confirmed'] as const;
export type SuspensionStage = (typeof SUSPENSION_STATES)[number];

export interface JudgesShown {
  readonly seed: string;
  readonly candidates: readonly string[];
  readonly judges: readonly string[];
}

/** A suspension that one steward has moved, for another one to confirm. */
export type MotionShown = Omit<MovedRow, 'reasons'> & { readonly reasons: string | null };

export interface SuspensionShown {
  readonly person: string;
  readonly state: SuspensionStage;
  readonly ground: Misconduct;
  /** The stewards who decided it; of one that is moved, who has. */
  readonly by: readonly string[];
  readonly since: Instant;
  readonly until: Instant;
  /** Until when it can be confirmed, appealed, or judged; null when nothing is open. */
  readonly nextUntil: Instant | null;
  /** null for who is neither concerned nor an officer nor a judge, or where its key was destroyed. The statement also where there is none. */
  readonly reasons: string | null;
  readonly statement: string | null;
  readonly lot: JudgesShown | null;
  readonly opinions: readonly { readonly judge: string; readonly finding: AppealFinding }[];
  /** Those that wait to be confirmed, each by its `motion`: the rest says what the last one does. */
  readonly motions: readonly MotionShown[];
}

/** A member's suspension; undefined where there is none, or it is not for who asks. One that is only moved is between officers and the person. */
export function suspensionShown(
  { suspension }: CommunityTables,
  viewer: Viewer,
  open: Open,
  person: string,
): SuspensionShown | undefined {
  const row = suspension.get(person);
  if (!row) return undefined;
  const { state, ground, by, until, nextUntil, reasons, statement, lot, opinions, begunAt, motions } = row;
  const judges = (lot as JudgesShown | null)?.judges ?? [];
  const inConfidence = maySee(viewer, [
    { role: 'steward' },
    { role: 'guardian' },
    ...[person, ...judges].map((one) => ({ person: one })),
  ]);
  if (!inConfidence && (state === 'moved' || !maySee(viewer, ['community']))) return undefined;
  const read = (sealed: string | null): string | null =>
    inConfidence && sealed !== null ? (open(sealed) ?? null) : null;
  return {
    person,
    since: begunAt,
    until,
    nextUntil,
    reasons: read(reasons),
    statement: read(statement),
    lot: lot as JudgesShown | null,
    motions: (motions as readonly MovedRow[]).map((one) => ({ ...one, reasons: read(one.reasons) })),
    ...({ state, ground, by, opinions } as Pick<SuspensionShown, 'state' | 'ground' | 'by' | 'opinions'>),
  };
}

/** One's own, in short. */
export type OwnSuspension = Pick<SuspensionShown, 'state' | 'ground' | 'until' | 'nextUntil'>;

export function ownSuspension({ suspension }: CommunityTables, person: string): OwnSuspension | null {
  const row = suspension.get(person);
  return row
    ? ({ state: row.state, ground: row.ground, until: row.until, nextUntil: row.nextUntil } as OwnSuspension)
    : null;
}

/** A suspension that waits for somebody: to be confirmed by another steward, or to be judged. */
export interface AwaitedSuspension {
  readonly person: string;
  readonly state: SuspensionStage;
  readonly until: Instant;
  /** What it is confirmed by; null where it is to be judged. */
  readonly motion: number | null;
}

/** The first so many rows that wait for somebody. What does not is left out before they are counted, or it would hide what does. */
function waitingIn<R>(rows: Iterable<R>, limit: number, waits: (row: R) => boolean): R[] {
  const waiting: R[] = [];
  for (const row of rows) if (waits(row) && waiting.push(row) === limit) break;
  return waiting;
}

export function suspensionsAwaiting(
  { suspension }: CommunityTables,
  { person, roles }: Somebody,
  now: Instant,
  limit: number,
): AwaitedSuspension[] {
  const waiting: AwaitedSuspension[] = [];
  const add = (key: string, state: SuspensionStage, until: Instant | null, motion: number | null = null): boolean =>
    until !== null && waiting.push({ person: key, state, until, motion }) === limit;
  if (roles.includes('steward')) {
    for (const { key, motions } of suspension.scan({ state: 'moved' })) {
      for (const { by, nextUntil, motion } of motions as readonly MovedRow[])
        if (by !== person && nextUntil > now && add(key, 'moved', nextUntil, motion)) return waiting;
    }
  }
  for (const { key, lot, opinions, nextUntil } of suspension.scan({ state: 'appealed' })) {
    const isJudge = (lot as JudgesShown | null)?.judges.includes(person) ?? false;
    const hasJudged = (opinions as SuspensionShown['opinions']).some(({ judge }) => judge === person);
    if (isJudge && !hasJudged && add(key, 'appealed', nextUntil)) return waiting;
  }
  return waiting;
}

/** Stewards say that a member has died or moved away. */
export interface StrikingShown {
  readonly because: Gone;
  /** The steward who has said so, while no second one has; then null. */
  readonly by: string | null;
  /** When the membership ends, as two have said it; null until then. */
  readonly endsAt: Instant | null;
}

/** For members, and for the person. */
export function strikingShown(
  { striking, member }: CommunityTables,
  viewer: Viewer,
  person: string,
): StrikingShown | undefined {
  if (!maySee(viewer, ['community', { person }])) return undefined;
  const [moved, row] = [striking.get(person), member.get(person)];
  if (moved) return { because: moved.because as Gone, by: moved.movedBy, endsAt: null };
  return row?.endsAt ? { because: row.gone as Gone, by: null, endsAt: row.endsAt } : undefined;
}

export interface RelinkingShown {
  readonly person: string;
  readonly movedBy: string;
  readonly movedAt: Instant;
  /** Until when it can be claimed and confirmed. */
  readonly expiresAt: Instant;
  /** Identities that say they are the person. */
  readonly claimedBy: readonly string[];
  readonly identity: string | null;
  readonly confirmedBy: string | null;
  /** From when on the identity is the person's, unless that is stopped; null until it is confirmed. */
  readonly effectiveAt: Instant | null;
}

type RelinkingRow = NonNullable<ReturnType<CommunityTables['relinking']['get']>>;

const showRelinking = ({
  key: person,
  movedBy,
  movedAt,
  expiresAt,
  claimedBy,
  identity,
  confirmedBy,
  effectiveAt,
}: RelinkingRow): RelinkingShown => ({
  person,
  movedBy,
  movedAt,
  expiresAt,
  claimedBy: claimedBy as readonly string[],
  identity,
  confirmedBy,
  effectiveAt,
});

export function relinkingOf({ relinking }: CommunityTables, person: string): RelinkingShown | null {
  const row = relinking.get(person);
  return row ? showRelinking(row) : null;
}

/** The relinking that an identity has claimed: what its device may know of it. */
export function relinkingClaimedBy({ relinking }: CommunityTables, identity: string): RelinkingShown | undefined {
  for (const row of relinking.scan())
    if ((row.claimedBy as readonly string[]).includes(identity)) return showRelinking(row);
  return undefined;
}

/** Persons whose new identity waits for a steward to recognise them: another one than who moved it, and not in the own case. */
export function relinkingsAwaiting(
  { relinking }: CommunityTables,
  { person, roles }: Somebody,
  now: Instant,
  limit: number,
): string[] {
  if (!roles.includes('steward')) return [];
  const waits = ({ key, movedBy, expiresAt, claimedBy, identity }: RelinkingRow): boolean =>
    identity === null &&
    expiresAt > now &&
    movedBy !== person &&
    key !== person &&
    (claimedBy as readonly string[]).length > 0;
  return waitingIn(relinking.scan(), limit, waits).map(({ key }) => key);
}

/** Persons who are to be struck off: moved by another steward, to be confirmed. */
export function strikingsAwaiting({ striking }: CommunityTables, { person, roles }: Somebody, limit: number): string[] {
  if (!roles.includes('steward')) return [];
  return waitingIn(striking.scan(), limit, ({ key, movedBy }) => movedBy !== person && key !== person).map(
    ({ key }) => key,
  );
}

/** A register that others have brought in, to be confirmed or rejected. */
export interface AwaitedImport {
  readonly import: string;
  readonly persons: number;
}

export function importsAwaiting(tables: CommunityTables, { person, roles }: Somebody, limit: number): AwaitedImport[] {
  if (!roles.includes('steward')) return [];
  return waitingIn(
    tables.import.scan(),
    limit,
    ({ by, entersAt }) => entersAt === null && !(by as readonly string[]).includes(person),
  ).map(({ key, persons }) => ({ import: key, persons }));
}

const mayReadRelinkings = (viewer: Viewer): boolean => maySee(viewer, [{ role: 'steward' }, { role: 'guardian' }]);

/** Relinkings of members who have lost every device, as above. Letters to those who never had one here are many more. */
export function devicesLost(tables: CommunityTables, viewer: Viewer, limit: number): readonly RelinkingShown[] {
  return mayReadRelinkings(viewer)
    ? tables.relinking.list({ where: { letterHash: null }, limit }).rows.map(showRelinking)
    : relinkingsShown(tables, viewer, {}).rows;
}

/** Who has answered a letter and waits to be recognised, for stewards. */
export function lettersAnswered(
  { relinking }: CommunityTables,
  { person, roles }: Somebody,
  now: Instant,
  limit: number,
): readonly RelinkingShown[] {
  if (!roles.includes('steward')) return [];
  const waits = ({ key, letter, identity, expiresAt, claimedBy }: RelinkingRow): boolean =>
    letter !== null &&
    identity === null &&
    expiresAt > now &&
    key !== person &&
    (claimedBy as readonly string[]).length > 0;
  return waitingIn(relinking.scan(), limit, waits).map(showRelinking);
}

/** Relinkings on their way: all of them for officers, for others the own one. */
export function relinkingsShown(tables: CommunityTables, viewer: Viewer, paging: Paging): Page<RelinkingShown> {
  if (mayReadRelinkings(viewer)) return eachShown(tables.relinking.list(paging), showRelinking);
  const own = viewer.person === undefined ? null : relinkingOf(tables, viewer.person);
  return { rows: own ? [own] : [] };
}
