import { ballotsFixedAtOf } from '#community';
import type { Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { isBallotFixed } from '#governance/voting/ballot.ts';

/** Whether the reader's ballot is older than their new sign-in, which therefore cannot change it. */
export const isOwnBallotFixed = (
  { people, viewer }: Visit,
  ballot: { readonly castAt: Instant | null } | undefined,
): boolean => isBallotFixed(ballot?.castAt, ballotsFixedAtOf(people, viewer.person));
