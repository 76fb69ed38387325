// Works out which actions to offer a viewer on a proposal. The deciders still have the final say.
import { admissionsOf, ballotsFixedAtOf } from '#community';
import { maySee, msOf, type Instant, type Viewer } from '#kernel';
import { runoffOf } from '../proposal-state/measure.ts';
import { isBasedOnOutdatedCharter, rulesInForce } from '../protocol-status/charter-changes.rows.ts';
import {
  isVotingOpen,
  ownBallotOf,
  type GovernanceTables,
  type OwnBallot,
  type ProposalRow,
  type Electorate,
  listFormerCouncillors,
} from '../protocol-status/protocol-status.queries.ts';
import { awaitsBallot, mustStandAside } from '../protocol-status/awaiting.queries.ts';
import { mayVoteOnline } from '../proposal-state/on-roll.ts';
import { isBallotFixed } from '../voting/ballot.ts';
import { REVISABLE } from './revising.ts';
import { SPONSORABLE } from '../proposal-state/machine.ts';
import { findOwnFreezeTime } from '../protocol-status/council.queries.ts';

export interface AllowedProposalActions {
  /** Cast or replace an online ballot. */
  readonly vote: boolean;
  /** The viewer's ballot, or the reason they have none. */
  readonly ballot: OwnBallot | undefined;
  readonly comment: boolean;
  readonly submit: boolean;
  /** Change the proposal's text. */
  readonly revise: boolean;
  /** Suggest an amendment to someone else's proposal. */
  readonly amend: boolean;
  /** Rewrite the proposal against the current charter. */
  readonly rebase: boolean;
  /** Sponsor the proposal, so that it can be admitted without a steward. */
  readonly sponsor: boolean;
  readonly withdraw: boolean;
  readonly admit: boolean;
  readonly freeze: boolean;
}

const NO_ACTIONS: AllowedProposalActions = {
  vote: false,
  ballot: undefined,
  comment: false,
  submit: false,
  revise: false,
  amend: false,
  rebase: false,
  sponsor: false,
  withdraw: false,
  admit: false,
  freeze: false,
};

/** The states in which no comment form is offered. */
const CLOSED_TO_COMMENTS = ['withdrawn', 'lapsed', 'expired', 'superseded', 'inadmissible'];

const WITHDRAWABLE = ['draft', 'submitted', 'inadmissible', 'deliberation', 'needs-rebase'];

interface Reader {
  readonly member: boolean;
  readonly isImpartialSteward: boolean;
}

function assessText(tables: GovernanceTables, row: ProposalRow) {
  const isInDeliberation = row.state === 'deliberation';
  const needsRebase = row.state === 'needs-rebase' || (isInDeliberation && isBasedOnOutdatedCharter(tables, row));
  // A second round has the first one's text and candidates.
  const isChangeable = !needsRebase && !runoffOf(row.measure);
  return { needsRebase, isChangeable, isReadyForVote: isInDeliberation && !needsRebase };
}

function proposerActions(tables: GovernanceTables, reader: Reader, row: ProposalRow, now: Instant) {
  const { needsRebase, isChangeable, isReadyForVote } = assessText(tables, row);
  const hasWaited = reader.member && msOf(now) >= msOf(findOwnFreezeTime(tables, row));
  return {
    submit: row.state === 'draft',
    revise: reader.member && isChangeable && REVISABLE.includes(row.state),
    rebase: reader.member && needsRebase,
    withdraw: WITHDRAWABLE.includes(row.state),
    freeze: isReadyForVote && (reader.isImpartialSteward || hasWaited),
  };
}

function othersActions(tables: GovernanceTables, reader: Reader, row: ProposalRow) {
  const { isChangeable, isReadyForVote } = assessText(tables, row);
  return {
    amend: reader.member && isChangeable && row.state === 'deliberation',
    sponsor: reader.member && SPONSORABLE.includes(row.state),
    admit: reader.isImpartialSteward && row.state === 'submitted',
    freeze: reader.isImpartialSteward && isReadyForVote,
  };
}

export function proposalActionsFor(
  tables: GovernanceTables,
  viewer: Viewer,
  row: ProposalRow,
  electorate: Electorate,
): AllowedProposalActions {
  const { people, now } = electorate;
  const { person, member, roles, parties } = viewer;
  if (person === undefined || !maySee(viewer, ['community', { person }])) return NO_ACTIONS;
  const ballot = ownBallotOf(tables, row, person, electorate);
  const mayReplace =
    ballot.castAt !== null &&
    mayVoteOnline(row.frozenAt ?? 0, admissionsOf(people, person)) &&
    !listFormerCouncillors(row, electorate).includes(person);
  const mayCast = isVotingOpen(row) && (mayReplace || awaitsBallot(tables, row, person, electorate));
  const isImpartialSteward =
    roles.includes('steward') && !mustStandAside(row, { person, parties }, rulesInForce(tables));
  const reader = { member, isImpartialSteward };
  return {
    ...NO_ACTIONS,
    vote: mayCast && !isBallotFixed(ballot.castAt, ballotsFixedAtOf(people, person)),
    ballot,
    comment: member && !CLOSED_TO_COMMENTS.includes(row.state),
    ...(row.proposer === person ? proposerActions(tables, reader, row, now) : othersActions(tables, reader, row)),
  };
}
