// Works out which actions to offer a viewer on a proposal. The deciders still have the final say.
import type { Admission } from '#community';
import { maySee, msOf, type Instant, type Viewer } from '#kernel';
import { isOvertaken } from './charter-changes.rows.ts';
import { isOpen, ownBallot, type GovernanceTables, type OwnBallot, type ProposalRow } from './queries.ts';
import { awaitsBallot, isAbout } from './awaiting.queries.ts';
import { ownFreezeFrom } from './proposal.ts';
import { REVISABLE } from './revising.ts';
import { SPONSORABLE } from '../deliberation/sponsoring.ts';

export interface PossibleWithProposal {
  /** Cast or replace an online ballot. */
  readonly vote: boolean;
  /** The viewer's ballot, or the reason they have none. */
  readonly ballot: OwnBallot | undefined;
  readonly comment: boolean;
  readonly submit: boolean;
  /** Change its text. */
  readonly revise: boolean;
  /** Suggest an amendment to someone else's proposal. */
  readonly amend: boolean;
  /** Rewrite it against the current charter. */
  readonly rebase: boolean;
  /** Sponsor it, so that it can be admitted without a steward. */
  readonly sponsor: boolean;
  readonly withdraw: boolean;
  readonly admit: boolean;
  readonly freeze: boolean;
}

const NOTHING: PossibleWithProposal = {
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
const OVER = ['withdrawn', 'lapsed', 'expired', 'superseded', 'inadmissible'];

export function possibleWithProposal(
  tables: GovernanceTables,
  viewer: Viewer,
  row: ProposalRow,
  admissions: readonly Admission[],
  now: Instant,
): PossibleWithProposal {
  const { person, member, roles, parties } = viewer;
  if (person === undefined || !maySee(viewer, ['community', { person }])) return NOTHING;
  const ballot = ownBallot(tables, row, person, admissions);
  const isOnes = row.proposer === person;
  const isOwnCase = isAbout(row, { person, parties });
  const isSteward = roles.includes('steward');
  const isTalkedAbout = row.state === 'deliberation';
  const isBehind = row.state === 'needs-rebase' || (isTalkedAbout && isOvertaken(tables, row));
  return {
    vote: isOpen(row) && (awaitsBallot(tables, row, person, admissions) || ballot.castAt !== null),
    ballot,
    comment: member && !OVER.includes(row.state),
    submit: isOnes && row.state === 'draft',
    revise: isOnes && member && !isBehind && (REVISABLE as readonly string[]).includes(row.state),
    amend: !isOnes && member && isTalkedAbout && !isBehind,
    rebase: isOnes && member && isBehind,
    sponsor: member && !isOnes && (SPONSORABLE as readonly string[]).includes(row.state),
    withdraw: isOnes && ['draft', 'submitted', 'inadmissible', 'deliberation', 'needs-rebase'].includes(row.state),
    admit: isSteward && !isOnes && !isOwnCase && row.state === 'submitted',
    freeze:
      isTalkedAbout &&
      !isBehind &&
      ((isSteward && !isOwnCase) || (isOnes && member && msOf(now) >= msOf(ownFreezeFrom(row.standsSince)))),
  };
}
