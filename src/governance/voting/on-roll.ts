// Who has a vote by a freeze: by the memberships on record, and by what objections have put right before it.
import { isOnRoll, type Admission, type FreezePoint, type Membership } from '#community';
import type { Duration } from '#kernel';

/** What upheld objections have changed. */
export interface RollCorrections {
  /** PersonIds of who was missing. */
  readonly added: readonly string[];
  /** Of who was not entitled. */
  readonly struck: readonly string[];
}

interface Fixed {
  readonly at: FreezePoint;
  readonly membershipBeforeFreeze: Duration;
  readonly corrections?: RollCorrections | null;
}

type Standing = Pick<Membership, 'admissions' | 'endedAt'>;

/** Whether somebody has left by an own act since the freeze: that takes all admissions before it off the record. */
const hasGivenUp = ({ admissions = [], endedAt = 0 }: Standing, at: FreezePoint): boolean =>
  endedAt >= at.time && admissions.every(({ time }) => time >= endedAt);

export function hasVote(
  { at, membershipBeforeFreeze, corrections }: Fixed,
  person: string,
  standing: Standing,
): boolean {
  if (corrections?.added.includes(person)) return !hasGivenUp(standing, at);
  return !corrections?.struck.includes(person) && isOnRoll(standing, at, membershipBeforeFreeze);
}

/** Whether who has a vote casts it on a screen: not who had no identity at the freeze, so that nobody gets one for the sake of a vote that is on its way. */
export const votesOnScreen = (frozenAt: number, admissions: readonly Admission[] = []): boolean =>
  admissions.every(({ onScreenSince = 0 }) => onScreenSince <= frozenAt);

/** A roll with what was put right. */
export function corrected(persons: readonly string[], corrections: RollCorrections | undefined): readonly string[] {
  if (!corrections) return persons;
  const struck = new Set([...corrections.struck, ...corrections.added]);
  return [...persons.filter((person) => !struck.has(person)), ...corrections.added];
}
