// What somebody can do with a proposal as it stands: which forms make sense for them. Whether it is done, the decisions alone say.
import type { Admission } from '#community';
import { maySee, msOf, type Instant, type Viewer } from '#kernel';
import { isOvertaken } from './charter-changes.rows.ts';
import { isOpen, ownBallot, type GovernanceTables, type OwnBallot, type ProposalRow } from './queries.ts';
import { awaitsBallot, isAbout } from './awaiting.queries.ts';
import { ownFreezeFrom } from './proposal.ts';
import { REVISABLE } from './revising.ts';
import { SPONSORABLE } from '../deliberation/sponsoring.ts';

export interface PossibleWithProposal {
  /** Cast a ballot on a screen, or another one in its place. */
  readonly vote: boolean;
  /** The ballot that there is, and why there can be none. */
  readonly ballot: OwnBallot | undefined;
  readonly comment: boolean;
  readonly submit: boolean;
  /** Write other words for it. */
  readonly revise: boolean;
  /** Suggest other words for somebody else's. */
  readonly amend: boolean;
  /** Write it anew, as what it would change has changed. */
  readonly rebase: boolean;
  /** Support it, so that it needs no steward. */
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

/** States in which a proposal is still talked about. */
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
