// What votes on paper and open rolls wait for, of whom: findings of stewards, and counts of officers.
import type { Somebody } from '#community';
import { presentVote, type GovernanceTables, type ProposalRow } from '../proposals/queries.ts';
import { isPartyTo } from '../proposals/awaiting.queries.ts';
import { JUDGED_IN } from './claim.ts';
import { STATIONED } from './polling.ts';
import {
  stationKey,
  type ClaimRow,
  type ClaimState,
  type FindingShown,
  type ObjectionRow,
  type PollingTables,
  type StationProposal,
} from './polling.view.ts';

/** A claim to a place on the roll, to be found on. */
export interface AwaitedClaim {
  readonly proposal: string;
  readonly voter: string;
}

/** An objection to an open roll, to be found on. */
export interface AwaitedObjection {
  readonly proposal: string;
  readonly objection: string;
}

/** A polling station as another steward would have it: who agrees names the same. */
export interface AwaitedStation extends Omit<StationProposal, 'steward'> {
  readonly proposal: string;
  readonly station: string;
}

/** A batch of papers that two officers have not agreed on yet. */
export interface AwaitedBatch {
  readonly proposal: string;
  readonly station: string;
  readonly batch: string;
  /** How many officers have entered it: more than one where their figures differ. */
  readonly entered: number;
  /** Two have agreed on it before, and it is being corrected. */
  readonly corrects: boolean;
}

/** What has become of a claim to a place on the roll of a vote. */
export const claimStateIn = (vote: ProposalRow, { state }: ClaimRow): ClaimState =>
  state === 'open' && !JUDGED_IN.includes(vote.state) ? 'undecided' : (state as ClaimState);

/** What has become of an objection: it is decided on until the roll is fixed, or laid open anew. */
export const objectionStateIn = (
  { openRoll }: Pick<PollingTables, 'openRoll'>,
  { key, state: phase }: ProposalRow,
  { state, madeAt }: ObjectionRow,
): string =>
  state === 'open' && (phase !== 'deliberation' || madeAt < (openRoll.get(key)?.laidAt ?? '')) ? 'undecided' : state;

const hasFound = (findings: unknown, person: string): boolean =>
  (findings as readonly FindingShown[]).some(({ steward }) => steward === person);

/** What is found in each of these proposals, one after the other, up to a number. */
function upTo<T>(limit: number, rows: Iterable<ProposalRow>, found: (row: ProposalRow) => Iterable<T>): T[] {
  const all: T[] = [];
  for (const row of rows) for (const one of found(row)) if (all.push(one) === limit) return all;
  return all;
}

/** Polling stations that another steward would open, or name other officers for. */
export function stationsAwaiting(
  { station: opened, proposedStation }: PollingTables,
  votes: GovernanceTables,
  { person, roles }: Somebody,
  limit: number,
): AwaitedStation[] {
  if (!roles.includes('steward')) return [];
  return upTo(
    limit,
    [...STATIONED, 'canvass'].flatMap((state) => [...votes.proposal.scan({ state })]),
    function* stations(row) {
      // Tellers are named on the session's pages.
      if (row.meeting !== null) return;
      for (const { key, station, proposals } of proposedStation.scan({ vote: presentVote(row) })) {
        // During the canvass none is opened any more.
        if (row.state === 'canvass' && !opened.get(key)) continue;
        for (const { steward, name, officers } of proposals as readonly StationProposal[])
          if (steward !== person && !officers.includes(person)) yield { proposal: row.key, station, name, officers };
      }
    },
  );
}

/** Whether a steward can find on a claim, and has not yet: in a vote that the steward has no part in, and not in the own case. */
export const mayFindOn = (votes: GovernanceTables, row: ProposalRow, claim: ClaimRow, viewer: Somebody): boolean =>
  viewer.roles.includes('steward') &&
  viewer.person !== claim.voter &&
  claimStateIn(row, claim) === 'open' &&
  !isPartyTo(votes, row.key, viewer) &&
  !hasFound(claim.findings, viewer.person);

/** Claims that a steward has not found on yet, in votes that the steward has no part in. */
export function claimsAwaiting(
  { claim }: PollingTables,
  votes: GovernanceTables,
  viewer: Somebody,
  limit: number,
): AwaitedClaim[] {
  if (!viewer.roles.includes('steward')) return [];
  return upTo(
    limit,
    JUDGED_IN.flatMap((state) => [...votes.proposal.scan({ state })]),
    function* claims(row) {
      for (const one of claim.scan({ vote: presentVote(row), state: 'open' }))
        if (mayFindOn(votes, row, one, viewer)) yield { proposal: row.key, voter: one.voter };
    },
  );
}

/** Objections that a steward has not found on yet, and has no part in. */
export function objectionsAwaiting(
  tables: PollingTables,
  votes: GovernanceTables,
  viewer: Somebody,
  limit: number,
): AwaitedObjection[] {
  const { person, roles } = viewer;
  if (!roles.includes('steward')) return [];
  return upTo(limit, votes.proposal.scan({ state: 'deliberation' }), function* objections(row) {
    const proposal = row.key;
    if (!tables.openRoll.get(proposal) || isPartyTo(votes, proposal, viewer)) return;
    for (const made of tables.objection.scan({ proposal })) {
      const { key, by, person: about, findings } = made;
      if (
        objectionStateIn(tables, row, made) === 'open' &&
        ![by, about].includes(person) &&
        !hasFound(findings, person)
      )
        yield { proposal, objection: key };
    }
  });
}

/** Batches that wait for an officer of their polling station: entered by another one, or by several who differ. */
export function batchesAwaiting(
  { station: stations, counting }: PollingTables,
  votes: GovernanceTables,
  { person }: Somebody,
  limit: number,
): AwaitedBatch[] {
  return upTo(limit, votes.proposal.scan({ state: 'canvass' }), function* batches(row) {
    const vote = presentVote(row);
    for (const { station, batch, officers, corrects } of counting.scan({ vote })) {
      const enteredBy = officers as readonly string[];
      const isOfficer =
        (stations.get(stationKey(vote, station))?.officers as readonly string[] | undefined)?.includes(person) ?? false;
      if (isOfficer && (enteredBy.length > 1 || !enteredBy.includes(person)))
        yield { proposal: row.key, station, batch, entered: enteredBy.length, corrects };
    }
  });
}
