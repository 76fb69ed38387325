// Queries for pending polling work: findings that stewards must give, and counts that officers must enter.
import type { Somebody } from '#community';
import { currentVoteKey, type GovernanceTables, type ProposalRow } from '../protocol-status/protocol-status.queries.ts';
import { isInvolvedInProposal } from '../protocol-status/awaiting.queries.ts';
import { CLAIM_RULING_STATES } from './claim.ts';
import { STATION_OPENING_STATES } from './paper-votes.ts';
import {
  stationKey,
  type ClaimRow,
  type ClaimState,
  type FindingShown,
  type ObjectionRow,
  type PollingTables,
  type StationProposal,
} from './paper-votes.view.ts';

/** A claim to a place on the roll that needs a steward's finding. */
export interface AwaitedClaim {
  readonly proposal: string;
  readonly voter: string;
}

/** An objection to a roll that needs a steward's finding. */
export interface AwaitedObjection {
  readonly proposal: string;
  readonly objection: string;
}

/** A polling station proposed by another steward. To agree, a steward submits the same name and officers. */
export interface AwaitedStation extends Omit<StationProposal, 'steward'> {
  readonly proposal: string;
  readonly station: string;
}

/** A batch of papers that two officers have not agreed on yet. */
export interface AwaitedBatch {
  readonly proposal: string;
  readonly station: string;
  readonly batch: string;
  /** How many officers have entered a count. More than one means that their figures differ. */
  readonly entered: number;
  /** True if this is a correction to an agreed batch. */
  readonly corrects: boolean;
}

/** A claim's state. An open claim counts as `undecided` once it is too late to rule on it. */
export const claimStateIn = (vote: ProposalRow, { state }: ClaimRow): ClaimState =>
  state === 'open' && !CLAIM_RULING_STATES.includes(vote.state) ? 'undecided' : state;

/** An objection's state. An open one counts as `undecided` once the roll is fixed or reopened. */
export const objectionStateIn = (
  { openRoll }: Pick<PollingTables, 'openRoll'>,
  { key, state: phase }: ProposalRow,
  { state, madeAt }: ObjectionRow,
): ClaimState =>
  state === 'open' && (phase !== 'deliberation' || madeAt < (openRoll.get(key)?.laidAt ?? '')) ? 'undecided' : state;

const hasGivenFinding = (findings: readonly Pick<FindingShown, 'steward'>[], person: string): boolean =>
  findings.some(({ steward }) => steward === person);

/** Collects the items that `found` yields for each proposal, stopping at `limit`. */
function collectUpTo<T>(limit: number, rows: Iterable<ProposalRow>, found: (row: ProposalRow) => Iterable<T>): T[] {
  const all: T[] = [];
  for (const row of rows) for (const one of found(row)) if (all.push(one) === limit) return all;
  return all;
}

/** The stations, or changes of officers, that another steward has proposed and this steward can confirm. */
export function listStationsToConfirm(
  { station: opened, proposedStation }: PollingTables,
  votes: GovernanceTables,
  { person, roles }: Somebody,
  limit: number,
): AwaitedStation[] {
  if (!roles.includes('steward')) return [];
  return collectUpTo(
    limit,
    [...STATION_OPENING_STATES, 'canvass' as const].flatMap((state) => [...votes.proposal.scan({ state })]),
    function* stations(row) {
      // Skip votes taken at a meeting. Their tellers are appointed on the session's pages.
      if (row.meeting !== null) return;
      for (const { key, station, proposals } of proposedStation.scan({ vote: currentVoteKey(row) })) {
        // New stations cannot be opened during the canvass.
        if (row.state === 'canvass' && !opened.get(key)) continue;
        for (const { steward, name, officers } of proposals)
          if (steward !== person && !officers.includes(person)) yield { proposal: row.key, station, name, officers };
      }
    },
  );
}

/**
 * Whether the viewer can rule on a claim: a steward who has not yet done so, is not the claimant and is not involved in
 * the vote.
 */
export const mayRuleOnClaim = (votes: GovernanceTables, row: ProposalRow, claim: ClaimRow, viewer: Somebody): boolean =>
  viewer.roles.includes('steward') &&
  viewer.person !== claim.voter &&
  claimStateIn(row, claim) === 'open' &&
  !isInvolvedInProposal(votes, row.key, viewer) &&
  !hasGivenFinding(claim.findings, viewer.person);

/** The claims that a steward has yet to rule on, except in votes that involve them. */
export function listClaimsToRuleOn(
  { claim }: PollingTables,
  votes: GovernanceTables,
  viewer: Somebody,
  limit: number,
): AwaitedClaim[] {
  if (!viewer.roles.includes('steward')) return [];
  return collectUpTo(
    limit,
    CLAIM_RULING_STATES.flatMap((state) => [...votes.proposal.scan({ state })]),
    function* claims(row) {
      for (const one of claim.scan({ vote: currentVoteKey(row), state: 'open' }))
        if (mayRuleOnClaim(votes, row, one, viewer)) yield { proposal: row.key, voter: one.voter };
    },
  );
}

/** The objections that a steward has yet to rule on, except those that involve them. */
export function listObjectionsToRuleOn(
  tables: PollingTables,
  votes: GovernanceTables,
  viewer: Somebody,
  limit: number,
): AwaitedObjection[] {
  const { person, roles } = viewer;
  if (!roles.includes('steward')) return [];
  return collectUpTo(limit, votes.proposal.scan({ state: 'deliberation' }), function* objections(row) {
    const proposal = row.key;
    if (!tables.openRoll.get(proposal) || isInvolvedInProposal(votes, proposal, viewer)) return;
    for (const made of tables.objection.scan({ proposal })) {
      const { key, by, person: about, findings } = made;
      if (
        objectionStateIn(tables, row, made) === 'open' &&
        ![by, about].includes(person) &&
        !hasGivenFinding(findings, person)
      )
        yield { proposal, objection: key };
    }
  });
}

/** The batches that an officer needs to count: those entered only by someone else, and those whose counts differ. */
export function listBatchesToCount(
  { station: stations, counting }: PollingTables,
  votes: GovernanceTables,
  { person }: Somebody,
  limit: number,
): AwaitedBatch[] {
  return collectUpTo(limit, votes.proposal.scan({ state: 'canvass' }), function* batches(row) {
    const vote = currentVoteKey(row);
    for (const { station, batch, officers: enteredBy, corrects } of counting.scan({ vote })) {
      const isOfficer = stations.get(stationKey(vote, station))?.officers.includes(person);
      if (isOfficer && (enteredBy.length > 1 || !enteredBy.includes(person)))
        yield { proposal: row.key, station, batch, entered: enteredBy.length, corrects };
    }
  });
}
