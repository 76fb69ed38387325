// Queries on suspensions and on striking members off, and the lists of those and of imports that await the viewer.
import { maySee, type Instant, type Viewer } from '#kernel';
import { takeMatching } from '#runtime';
import type { CommunityTables, DecryptText } from '../directory/community.queries.ts';
import type { SuspensionMotionRow, SuspensionStage } from '../directory/community.rows.ts';
import type { AppealFinding, DepartureReason, JudgesDraw, Misconduct } from '../directory/member-suspension.ts';
import type { Somebody } from '../directory/viewer.ts';

/** A suspension that one steward has proposed and another must confirm. */
export type MotionShown = Omit<SuspensionMotionRow, 'reasons'> & { readonly reasons: string | null };

export interface SuspensionShown {
  readonly person: string;
  readonly state: SuspensionStage;
  readonly ground: Misconduct;
  /** The two stewards who imposed the suspension. Until it is confirmed, only the steward who proposed it. */
  readonly by: readonly string[];
  readonly since: Instant;
  readonly until: Instant;
  /** The deadline to confirm, appeal or rule. Null if no step is pending. */
  readonly nextUntil: Instant | null;
  /**
   * The steward's reasons. Like the member's `statement`, this is null unless the viewer is the member, an officer or a
   * judge. It is also null if the encryption key was destroyed.
   */
  readonly reasons: string | null;
  readonly statement: string | null;
  readonly lot: JudgesDraw | null;
  readonly opinions: readonly { readonly judge: string; readonly finding: AppealFinding }[];
  /**
   * The proposed suspensions that await a second steward. If there are several, this object's other properties describe
   * the latest.
   */
  readonly motions: readonly MotionShown[];
}

/**
 * Reads a member's suspension. Returns undefined if there is none or the viewer may not see it. Until a second steward
 * confirms it, only officers and the member may see it.
 */
export function readMemberSuspension(
  { suspension }: CommunityTables,
  viewer: Viewer,
  open: DecryptText,
  person: string,
): SuspensionShown | undefined {
  const row = suspension.get(person);
  if (!row) return undefined;
  const { state, ground, by, until, nextUntil, reasons, statement, lot, opinions, begunAt, motions } = row;
  const judges = lot?.judges ?? [];
  const inConfidence = maySee(viewer, [
    { role: 'steward' },
    { role: 'guardian' },
    ...[person, ...judges].map((one) => ({ person: one })),
  ]);
  if (!inConfidence && (state === 'moved' || !maySee(viewer, ['community']))) return undefined;
  const decryptIfAllowed = (sealed: string | null): string | null =>
    inConfidence && sealed !== null ? (open(sealed) ?? null) : null;
  return {
    person,
    since: begunAt,
    until,
    nextUntil,
    reasons: decryptIfAllowed(reasons),
    statement: decryptIfAllowed(statement),
    lot,
    motions: motions.map((one) => ({ ...one, reasons: decryptIfAllowed(one.reasons) })),
    state,
    ground,
    by,
    opinions,
  };
}

/** A summary of the viewer's own suspension. */
export type OwnSuspension = Pick<SuspensionShown, 'state' | 'ground' | 'until' | 'nextUntil'>;

export function readOwnSuspension({ suspension }: CommunityTables, person: string): OwnSuspension | null {
  const row = suspension.get(person);
  return row ? { state: row.state, ground: row.ground, until: row.until, nextUntil: row.nextUntil } : null;
}

/** A suspension that is waiting for a second steward or for a judge. */
export interface AwaitedSuspension {
  readonly person: string;
  readonly state: SuspensionStage;
  readonly until: Instant;
  /** The id of the proposed suspension to confirm. Null if the suspension is waiting for a judge. */
  readonly motion: number | null;
}

export function listSuspensionsAwaiting(
  { suspension }: CommunityTables,
  { person, roles }: Somebody,
  now: Instant,
  limit: number,
): AwaitedSuspension[] {
  const waiting: AwaitedSuspension[] = [];
  const addAndCheckIfFull = (
    key: string,
    state: SuspensionStage,
    until: Instant | null,
    motion: number | null = null,
  ): boolean => until !== null && waiting.push({ person: key, state, until, motion }) === limit;
  if (roles.includes('steward')) {
    for (const { key, motions } of suspension.scan({ state: 'moved' })) {
      for (const { by, nextUntil, motion } of motions)
        if (by !== person && nextUntil > now && addAndCheckIfFull(key, 'moved', nextUntil, motion)) return waiting;
    }
  }
  for (const { key, lot, opinions, nextUntil } of suspension.scan({ state: 'appealed' })) {
    const isJudge = lot?.judges.includes(person) ?? false;
    const hasJudged = opinions.some(({ judge }) => judge === person);
    if (isJudge && !hasJudged && addAndCheckIfFull(key, 'appealed', nextUntil)) return waiting;
  }
  return waiting;
}

/** A report by stewards that a member is gone, or was entered twice. */
export interface StrikingShown {
  readonly because: DepartureReason;
  /** The steward who reported it. Null once a second steward has confirmed. */
  readonly by: string | null;
  /** When the membership will end. Null until a second steward has confirmed. */
  readonly endsAt: Instant | null;
}

/** Reads a pending proposal to strike the person off. Only members and the person concerned may see it. */
export function readStrikingOff(
  { striking, member }: CommunityTables,
  viewer: Viewer,
  person: string,
): StrikingShown | undefined {
  if (!maySee(viewer, ['community', { person }])) return undefined;
  const moved = striking.get(person);
  const row = member.get(person);
  if (moved) return { because: moved.because, by: moved.movedBy, endsAt: null };
  return row?.gone && row.endsAt ? { because: row.gone, by: null, endsAt: row.endsAt } : undefined;
}

/** Lists the people whose striking off this steward can confirm, because another steward has proposed it. */
export function listStrikingsAwaiting(
  { striking }: CommunityTables,
  { person, roles }: Somebody,
  limit: number,
): string[] {
  if (!roles.includes('steward')) return [];
  return takeMatching(striking.scan(), limit, ({ key, movedBy }) => movedBy !== person && key !== person).map(
    ({ key }) => key,
  );
}

/** A register that other stewards have uploaded, for this steward to confirm or reject. */
export interface AwaitedImport {
  readonly import: string;
  readonly persons: number;
}

export function listImportsAwaiting(
  tables: CommunityTables,
  { person, roles }: Somebody,
  limit: number,
): AwaitedImport[] {
  if (!roles.includes('steward')) return [];
  return takeMatching(tables.import.scan(), limit, ({ by, entersAt }) => entersAt === null && !by.includes(person)).map(
    ({ key, persons }) => ({ import: key, persons }),
  );
}
