// What may be read of delegations: the own ones, those that are named, and how a proposal's votes are carried.
import { admissionsOf, eachShown, hasSuffrage, type CommunityTables } from '#community';
import { after, type Instant } from '#kernel';
import type { Page, ReaderOf } from '#runtime';
import { ballotKey } from '../proposals/ballots-on-record.ts';
import type { protocolStatus } from '../proposals/protocol-status.view.ts';
import { isOnItsRoll, presentVote, type ProposalRow } from '../proposals/queries.ts';
import { votesOnScreen } from '../voting/on-roll.ts';
import { chainOf } from './carrying.ts';
import { scopesOf } from './delegation.ts';
import { delegationKey, STEP_TOLD, type delegationsView } from './delegation.view.ts';
import type { FrozenDelegation } from '../voting/certificate.ts';

type Tables = ReaderOf<(typeof delegationsView)['tables']>;
export type DelegationTables = Tables;
type StatusTables = ReaderOf<(typeof protocolStatus)['tables']>;

export interface DelegationShown {
  readonly person: string;
  readonly to: string;
  readonly scope: string;
  readonly named: boolean;
  readonly givenAt: Instant;
}

interface Paging {
  readonly after?: string;
  readonly limit?: number;
}

const shown = ({ person, to, scope, named, givenAt }: DelegationShown): DelegationShown => ({
  person,
  to,
  scope,
  named,
  givenAt,
});

/** A person's own. */
export function delegationsOf(tables: Tables, person: string, paging: Paging): Page<DelegationShown> {
  return eachShown(tables.delegation.list({ ...paging, where: { person } }), shown);
}

/** Those whose owners allow it: the graph of delegations, edge by edge. */
export function namedDelegations(tables: Tables, paging: Paging): Page<DelegationShown> {
  return eachShown(tables.delegation.list({ ...paging, where: { named: true } }), shown);
}

/** A delegation that ended with the delegate's membership, and that nothing has taken the place of. */
export interface LostDelegation {
  readonly scope: string;
  readonly to: string;
  readonly endedOn: Instant;
}

/** How long one is told of it on the own page: who wants no other delegate has no way to say so. */
const TOLD = { days: 30 };

export const delegationsLost = ({ kept }: Tables, person: string, now: Instant, limit: number): LostDelegation[] =>
  kept
    .list({ where: { person }, limit })
    .rows.filter(({ endedOn }) => now < after(endedOn, TOLD))
    .map(({ scope, to, endedOn }) => ({ scope, to, endedOn }));

/** Who had delegated to somebody whose membership ended at a position, and to nobody else in the same scope since. */
export function leftWithout({ delegation, kept }: Tables, delegate: string, endedAt: number): ReadonlySet<string> {
  const before = [
    ...delegation.scan({ to: delegate }),
    ...[...kept.scan({ to: delegate })].filter((one) => one.endedAt > endedAt),
  ];
  return new Set(before.map(({ person }) => person));
}

export interface DelegateShown {
  readonly person: string;
  readonly scope: string;
  /** So many delegated to it directly at the least: told in steps. */
  readonly direct: number;
}

const DAY = 86_400_000;

/**
 * Numbers of delegations are told as of then, ms: Monday in UTC. Who leaves has delegations that end by that, at the next position; with the number before
 * and after it everybody would know to whom they were given.
 */
export const beginningOfWeek = (time: number): number => time - ((time + 3 * DAY) % (7 * DAY));

export function delegatesShown(
  tables: Tables,
  { scope, ...paging }: Paging & { readonly scope?: string },
): Page<DelegateShown> {
  const page = tables.delegate.list({ ...paging, where: { isTold: true, ...(scope === undefined ? {} : { scope }) } });
  return eachShown(page, ({ person, scope: of, direct }) => ({
    person,
    scope: of,
    direct: direct - (direct % STEP_TOLD),
  }));
}

/** How somebody's vote on a proposal is carried. */
export interface OwnChain {
  /**
   * `off`: no delegation holds for the vote. `own-ballot`: it overrides every delegation. `on-paper`: the delegate has voted there, and carries nothing.
   * `over-cap`: the delegate was given more votes than it may carry, and not all of them count. The others say how the chain ends.
   */
  readonly standing:
    | 'off'
    | 'own-ballot'
    | 'on-paper'
    | 'no-delegation'
    | 'carried'
    | 'over-cap'
    | 'off-roll'
    | 'round'
    | 'further';
  /** Delegates one after the other; null where the one before does not allow the next to be known. */
  readonly chain: readonly (string | null)[];
  /** What the vote was used for; null where it was not, or that is not for everybody to read. */
  readonly choice: string | null;
}

/** Delegates shown at most. */
const LONGEST = 100;

/**
 * Without a frozen vote: as the delegations stand, no matter who is on the roll. `tables`: as of the closing time, once that is over; `community`: as of the
 * freeze, where there is one. `delegate`: who carries the vote, for the service to know.
 */
export function ownChain(
  tables: Tables,
  status: StatusTables,
  community: CommunityTables,
  row: ProposalRow,
  person: string,
): { readonly own: OwnChain; readonly delegate?: string } {
  const ends = (standing: OwnChain['standing'], chain: OwnChain['chain'] = []) => ({
    own: { standing, chain, choice: null },
  });
  const { delegation, frozenAt } = row;
  const fixed = delegation as FrozenDelegation | null;
  if (frozenAt !== null && !fixed) return ends('off');
  const scopes = scopesOf(row.key, fixed?.topic ?? row.topic ?? undefined);
  const vote = presentVote(row);
  const isOnPaper = (who: string): boolean =>
    frozenAt !== null && status.onPaper.get(ballotKey(vote, who)) !== undefined;
  const hasBallot = (who: string): boolean =>
    frozenAt !== null && (status.ballot.get(ballotKey(vote, who)) !== undefined || isOnPaper(who));
  if (hasBallot(person)) return ends('own-ballot');
  const givenFor = (who: string, scope: string) => {
    const key = delegationKey(who, scope);
    const kept = frozenAt === null ? undefined : tables.kept.get(key);
    return tables.delegation.get(key) ?? (kept && frozenAt !== null && kept.endedAt > frozenAt ? kept : undefined);
  };
  const given = (who: string) => scopes.map((scope) => givenFor(who, scope)).find((one) => one !== undefined);
  const isOnRoll = (who: string): boolean => {
    const admissions = admissionsOf(community, who);
    return frozenAt === null ? hasSuffrage(admissions) : isOnItsRoll(row, who, admissions);
  };
  if (frozenAt !== null && !isOnRoll(person)) return ends('off-roll');
  const delegateOf = (who: string): string | undefined =>
    frozenAt === null || votesOnScreen(frozenAt, admissionsOf(community, who)) ? given(who)?.to : undefined;
  const { delegates, end } = chainOf(person, { roll: isOnRoll, hasBallot, delegateOf }, LONGEST);
  let known = true;
  const chain = delegates.map((delegate, at) => {
    // The first is the owner's own to know.
    if (at > 0) known &&= given(delegates[at - 1] as string)?.named === true;
    return known ? delegate : null;
  });
  const delegate = delegates.at(-1) ?? person;
  if (end !== 'ballot') return ends(end, chain);
  if (isOnPaper(delegate)) return ends('on-paper', chain);
  return {
    own: { standing: 'carried', chain, choice: status.ballot.get(ballotKey(vote, delegate))?.choice ?? null },
    delegate,
  };
}
