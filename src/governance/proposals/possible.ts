// Works out which actions to offer a viewer on a proposal. The deciders still have the final say.
import type { Admission } from '#community';
import { maySee, msOf, type Instant, type Viewer } from '#kernel';
import { runoffOf } from '../proposal-state/measure.ts';
import { isBasedOnOutdatedCharter, rulesInForce } from '../protocol-status/charter-changes.rows.ts';
import {
  isVotingOpen,
  ownBallotOf,
  type GovernanceTables,
  type OwnBallot,
  type ProposalRow,
} from '../protocol-status/protocol-status.queries.ts';
import { awaitsBallot, mustStandAside } from '../protocol-status/awaiting.queries.ts';
import { mayVoteOnline } from '../proposal-state/on-roll.ts';
import { proposerMayFreezeFrom } from '../proposal-state/proposal.ts';
import { isBallotFixed } from '../voting/ballot.ts';
import { REVISABLE } from './revising.ts';
import { SPONSORABLE } from '../proposal-state/machine.ts';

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

export function proposalActionsFor(
  tables: GovernanceTables,
  viewer: Viewer,
  row: ProposalRow,
  admissions: readonly Admission[],
  now: Instant,
  ballotsFixedAt?: Instant,
): AllowedProposalActions {
  const { person, member, roles, parties } = viewer;
  if (person === undefined || !maySee(viewer, ['community', { person }])) return NO_ACTIONS;
  const ballot = ownBallotOf(tables, row, person, admissions);
  const isProposer = row.proposer === person;
  const isOwnCase = mustStandAside(row, { person, parties }, rulesInForce(tables));
  const isSteward = roles.includes('steward');
  const isInDeliberation = row.state === 'deliberation';
  // A second round has the first one's text and candidates.
  const isChangeable = member && !runoffOf(row.measure);
  const needsRebase = row.state === 'needs-rebase' || (isInDeliberation && isBasedOnOutdatedCharter(tables, row));
  return {
    vote:
      isVotingOpen(row) &&
      (awaitsBallot(tables, row, person, admissions) ||
        (ballot.castAt !== null && mayVoteOnline(row.frozenAt ?? 0, admissions))) &&
      !isBallotFixed(ballot.castAt, ballotsFixedAt),
    ballot,
    comment: member && !CLOSED_TO_COMMENTS.includes(row.state),
    submit: isProposer && row.state === 'draft',
    revise: isProposer && isChangeable && !needsRebase && REVISABLE.includes(row.state),
    amend: !isProposer && isChangeable && isInDeliberation && !needsRebase,
    rebase: isProposer && member && needsRebase,
    sponsor: member && !isProposer && SPONSORABLE.includes(row.state),
    withdraw: isProposer && ['draft', 'submitted', 'inadmissible', 'deliberation', 'needs-rebase'].includes(row.state),
    admit: isSteward && !isProposer && !isOwnCase && row.state === 'submitted',
    freeze:
      isInDeliberation &&
      !needsRebase &&
      ((isSteward && !isOwnCase) ||
        (isProposer && member && msOf(now) >= msOf(proposerMayFreezeFrom(row.standsSince)))),
  };
}
