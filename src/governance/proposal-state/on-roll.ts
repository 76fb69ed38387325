// Decides who may vote, from the memberships at the freeze and the corrections made by upheld objections.
import { isOnRoll, type Admission, type FreezePoint, type Membership } from '#community';
import type { Duration } from '#kernel';

/** The changes to a roll from upheld objections. */
export interface RollCorrections {
  /** Ids of the people who were missing. */
  readonly added: readonly string[];
  /** Ids of the people who were not entitled to vote. */
  readonly struck: readonly string[];
}

interface RollTerms {
  readonly at: FreezePoint;
  readonly membershipBeforeFreeze: Duration;
  readonly corrections?: RollCorrections | null;
  /** In a council's vote, the only members who are on the roll. */
  readonly councillors?: readonly string[] | null;
}

type Standing = Pick<Membership, 'admissions' | 'endedAt'>;

/** Whether a person has resigned since the freeze. Resigning removes all their earlier admissions. */
const hasResignedSince = ({ admissions = [], endedAt = 0 }: Standing, at: FreezePoint): boolean =>
  endedAt >= at.time && admissions.every(({ time }) => time >= endedAt);

export function hasVote(
  { at, membershipBeforeFreeze, corrections, councillors }: RollTerms,
  person: string,
  standing: Standing,
): boolean {
  if (councillors && !councillors.includes(person)) return false;
  if (corrections?.added.includes(person)) return !hasResignedSince(standing, at);
  return !corrections?.struck.includes(person) && isOnRoll(standing, at, membershipBeforeFreeze);
}

/**
 * Whether a voter may vote online. They need an online identity from before the freeze, so that nobody can be given one
 * to sway a vote under way.
 */
export const mayVoteOnline = (frozenAt: number, admissions: readonly Admission[] = []): boolean =>
  admissions.every(({ onScreenSince = 0 }) => onScreenSince <= frozenAt);

export function applyRollCorrections(
  persons: readonly string[],
  corrections: RollCorrections | undefined,
): readonly string[] {
  if (!corrections) return persons;
  const struck = new Set([...corrections.struck, ...corrections.added]);
  return [...persons.filter((person) => !struck.has(person)), ...corrections.added];
}
