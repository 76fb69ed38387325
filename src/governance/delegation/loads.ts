// The votes that delegates carry in one vote, from the log alone: who, how many, and what a certificate says of it.
import { createHash } from 'node:crypto';
import type { MembershipEvent } from '#community';
import { msOf } from '#kernel';
import type { WholeLog } from '#runtime';
import { rollAt } from '../voting/roll.ts';
import { carriedBy } from './carrying.ts';
import { scopesOf, type DelegationEvent } from './delegation.ts';
import type { FrozenDelegation, DelegatedVotes } from '../voting/certificate.ts';
import type { Ballots, Cast } from '../voting/ballots.ts';

interface At {
  readonly cast: Cast;
  readonly ballots: Ballots;
  readonly upTo: number;
}

/**
 * By delegate: persons on the roll without a ballot whose vote it was given, as of a position, also beyond the cap. From the closing time on nothing changes
 * any more, however late the polls were closed: by then everybody sees who has voted for what.
 */
export function votesGiven(
  proposal: string,
  { topic }: FrozenDelegation,
  { cast, ballots, upTo }: At,
  log: WholeLog,
): ReadonlyMap<string, number> {
  const scopes: readonly string[] = scopesOf(proposal, topic);
  const given = scopes.map(() => new Map<string, string>());
  const frozenAt = cast.frozen.at.position;
  const closes = msOf(cast.frozen.closesAt);
  for (const [from, to] of [
    [0, Math.min(frozenAt, upTo)],
    [frozenAt, upTo],
  ] as const) {
    for (const { type, data, time } of log.facts<DelegationEvent>(['DelegationGiven', 'DelegationRevoked'], from, to)) {
      if (time >= closes) continue;
      const reach = given[scopes.indexOf(data.scope)];
      if (type === 'DelegationGiven') reach?.set(data.person, data.to);
      else if (from === 0 || !data.keeps) reach?.delete(data.person);
    }
  }
  // Whoever leaves by an own act gives up the own vote, by that act: that a delegation ends is written down later. Who votes on paper has nobody vote on a screen.
  const without = new Set<string>();
  for (const { type, data, time } of log.facts<Extract<MembershipEvent, { type: 'MemberLeft' | 'MemberAdmitted' }>>(
    ['MemberLeft', 'MemberAdmitted'],
    frozenAt,
    upTo,
  )) {
    if (type === 'MemberLeft' ? data.because === undefined && time < closes : data.onPaper) without.add(data.person);
  }
  const voted = ballots.voted();
  const carried = carriedBy({
    roll: new Set(rollAt(cast.frozen, log)),
    hasBallot: (person) => voted.has(person),
    delegateOf: (person) => (without.has(person) ? undefined : given.find((reach) => reach.has(person))?.get(person)),
  });
  // What a delegate has put on paper nobody can tell: it is one vote.
  return new Map([...carried].filter(([delegate]) => !ballots.marks.has(delegate)));
}

/** By delegate: votes that it carries, never more than the cap. */
export const votesCarried = (
  proposal: string,
  delegation: FrozenDelegation,
  at: At,
  log: WholeLog,
): ReadonlyMap<string, number> =>
  new Map(
    [...votesGiven(proposal, delegation, at, log)].map(([delegate, number]) => [
      delegate,
      Math.min(number, delegation.cap ?? Infinity),
    ]),
  );

export function loadsOf(carried: ReadonlyMap<string, number>): DelegatedVotes {
  const hash = createHash('sha256');
  let [all, largest] = [0, 0];
  for (const [delegate, number] of [...carried].toSorted(([a], [b]) => (a < b ? -1 : 1))) {
    hash.update(`${delegate} ${number}\n`);
    all += number;
    largest = Math.max(largest, number);
  }
  return { delegates: carried.size, carried: all, largest, hash: hash.digest('hex') };
}
