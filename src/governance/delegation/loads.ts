// Computes from the log how many votes each delegate carries in a vote, and the summary for its certificate.
import { createHash } from 'node:crypto';
import type { MembershipEvent } from '#community';
import { msOf } from '#kernel';
import type { WholeLog } from '#runtime';
import { readRoll } from '../voting/roll.ts';
import { countCarriedVotes } from './chains.ts';
import { scopesCoveringProposal, type DelegationEvent } from './delegation.ts';
import type { FrozenDelegation, DelegatedVotes } from '../proposal-state/certificate.ts';
import type { Ballots, VoteToCount } from '../counting/ballots.ts';

const readDelegationChanges = (log: WholeLog, after: number, upTo: number) =>
  log.facts<DelegationEvent>(['DelegationGiven', 'DelegationRevoked'], after, upTo);

/** What a count needs from before the freeze. That means searching all of history, so a series of counts shares it. */
export const readBeforeFreeze = ({ frozen }: VoteToCount, log: WholeLog) => ({
  roll: new Set(readRoll(frozen, log)),
  changes: [...readDelegationChanges(log, 0, frozen.at.position)],
});
export type BeforeFreeze = ReturnType<typeof readBeforeFreeze>;

interface VoteAtPosition {
  readonly cast: VoteToCount;
  readonly ballots: Ballots;
  readonly upTo: number;
  readonly beforeFreeze?: BeforeFreeze | undefined;
}

/**
 * Counts the votes delegated to each delegate as of a log position, ignoring the cap. Delegations changed after the
 * scheduled closing time are ignored, even if the polls closed late, because by then everyone can see how people voted.
 */
export function uncappedVotesByDelegate(
  proposal: string,
  delegation: FrozenDelegation,
  { cast, ballots, upTo, beforeFreeze }: VoteAtPosition,
  log: WholeLog,
): ReadonlyMap<string, number> {
  const scopes: readonly string[] = scopesCoveringProposal(proposal, delegation);
  const given = scopes.map(() => new Map<string, string>());
  const frozenAt = cast.frozen.at.position;
  const closes = msOf(cast.frozen.closesAt);
  const { roll, changes } = beforeFreeze ?? readBeforeFreeze(cast, log);
  for (const { type, data, time, position } of [...changes, ...readDelegationChanges(log, frozenAt, upTo)]) {
    if (time >= closes || position > upTo) continue;
    const reach = given[scopes.indexOf(data.scope)];
    if (type === 'DelegationGiven') reach?.set(data.person, data.to);
    else if (position <= frozenAt || !data.keeps) reach?.delete(data.person);
  }
  // Find the members whose delegations do not count. A member who resigns gives up their vote at once, although their
  // delegation is only revoked later. A member who votes on paper cannot have a delegate vote online for them.
  const without = new Set<string>();
  for (const { type, data, time } of log.facts<Extract<MembershipEvent, { type: 'MemberLeft' | 'MemberAdmitted' }>>(
    ['MemberLeft', 'MemberAdmitted'],
    frozenAt,
    upTo,
  )) {
    if (type === 'MemberLeft' ? data.because === undefined && time < closes : data.onPaper) without.add(data.person);
  }
  const voted = ballots.voted();
  const carried = countCarriedVotes({
    roll,
    hasBallot: (person) => voted.has(person),
    delegateOf: (person) => (without.has(person) ? undefined : given.find((reach) => reach.has(person))?.get(person)),
  });
  // A paper ballot is anonymous, so a delegate who votes on paper casts only one vote.
  return new Map([...carried].filter(([delegate]) => !ballots.marks.has(delegate)));
}

/** The votes that each delegate carries, limited to the cap. */
export const cappedVotesByDelegate = (
  proposal: string,
  delegation: FrozenDelegation,
  at: VoteAtPosition,
  log: WholeLog,
): ReadonlyMap<string, number> =>
  new Map(
    [...uncappedVotesByDelegate(proposal, delegation, at, log)].map(([delegate, number]) => [
      delegate,
      Math.min(number, delegation.cap ?? Infinity),
    ]),
  );

export function summariseDelegatedVotes(carried: ReadonlyMap<string, number>): DelegatedVotes {
  const hash = createHash('sha256');
  let all = 0;
  let largest = 0;
  for (const [delegate, number] of [...carried].toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    hash.update(`${delegate} ${number}\n`);
    all += number;
    largest = Math.max(largest, number);
  }
  return { delegates: carried.size, carried: all, largest, hash: hash.digest('hex') };
}
