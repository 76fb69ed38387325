// How an open vote stands with the votes that delegates carry, from views alone: what its certificate would count if the polls closed now.
import { admissionsOf, type CommunityTables } from '#community';
import { ballotKey } from '../proposals/ballots-on-record.ts';
import { isOnItsRoll, presentVote, type GovernanceTables, type ProposalRow } from '../proposals/queries.ts';
import { votesOnScreen } from '../voting/on-roll.ts';
import { carriedBy } from './carrying.ts';
import { scopesOf } from './delegation.ts';
import type { DelegationTables } from './delegation.queries.ts';
import type { FrozenDelegation, PlainCounts } from '../voting/certificate.ts';

/** Of more delegations only the close tells what they carry: looking at each would take too long. */
const MOST = 500;

interface Given {
  readonly person: string;
  readonly to: string;
  readonly scope: string;
  /** Position from which it holds only in votes that were frozen before. */
  readonly endedAt?: number;
}

/** All delegations on record. */
export interface Delegated {
  readonly given: readonly Given[];
  /** Differs whenever one of them does. */
  readonly mark: string;
}

/** undefined where there are too many to look at each. */
export function delegated({ delegation, kept }: DelegationTables): Delegated | undefined {
  const [present, ended] = [delegation.list({ limit: MOST }), kept.list({ limit: MOST })];
  if (present.next !== undefined || ended.next !== undefined) return undefined;
  const given = [...present.rows, ...ended.rows];
  return { given, mark: `${given.length} ${Math.max(0, ...given.map(({ since }) => since))}` };
}

export interface SoFar extends PlainCounts {
  /** Of these, votes that delegates carry beside their own. */
  readonly carried: number;
}

/** For each person the delegate by the most specific delegation that holds for the vote. */
function delegatesIn({ given }: Delegated, { key, delegation, frozenAt }: ProposalRow): ReadonlyMap<string, string> {
  const scopes: readonly string[] = scopesOf(key, (delegation as FrozenDelegation).topic);
  const held = given.filter(
    ({ scope, endedAt }) => scopes.includes(scope) && (endedAt === undefined || endedAt > (frozenAt ?? 0)),
  );
  const leastSpecificFirst = held.toSorted((a, b) => scopes.indexOf(b.scope) - scopes.indexOf(a.scope));
  return new Map(leastSpecificFirst.map(({ person, to }) => [person, to]));
}

type Members = Pick<CommunityTables, 'member'>;

/** `frozen`: members as of the freeze, which fixes who is on the roll; `present`: as they are, since who leaves gives up the own vote. */
export function soFar(
  tables: GovernanceTables,
  row: ProposalRow,
  all: Delegated,
  { frozen, present }: { readonly frozen: Members; readonly present: Members },
): SoFar | undefined {
  const vote = presentVote(row);
  const tally = tables.tally.get(vote);
  if (!tally) return undefined;
  const counts = { yes: tally.yes, no: tally.no, abstain: tally.abstain, carried: 0 };
  if (row.delegation === null) return counts;
  const to = delegatesIn(all, row);
  const isOnRoll = (person: string, members: Members): boolean =>
    isOnItsRoll(row, person, admissionsOf(members, person));
  const voters = [...new Set([...to].flat())].filter((person) => isOnRoll(person, frozen));
  const ballots = new Map(voters.map((person) => [person, tables.ballot.get(ballotKey(vote, person))]));
  const isOnPaper = (person: string): boolean => tables.onPaper.get(ballotKey(vote, person)) !== undefined;
  const carried = carriedBy({
    roll: new Set(voters),
    hasBallot: (person) => ballots.get(person) !== undefined || isOnPaper(person),
    delegateOf: (person) =>
      isOnRoll(person, present) && votesOnScreen(row.frozenAt ?? 0, admissionsOf(present, person))
        ? to.get(person)
        : undefined,
  });
  const { cap = Infinity } = row.delegation as FrozenDelegation;
  for (const [delegate, number] of carried) {
    const choice = ballots.get(delegate)?.choice as keyof PlainCounts | null | undefined;
    if (!choice) continue;
    const votes = Math.min(number, cap);
    counts[choice] += votes;
    counts.carried += votes;
  }
  return counts;
}
