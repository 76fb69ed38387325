// Finds what the members have ended or rejected that the council now takes up again. Nothing forbids that, but its
// voters and the members must know.
import { isForCouncil, resolutionEndedBy } from '#community';
import { addDays, contentHash, type Instant, dayOf, msOf } from '#kernel';
import { decidedTextOf, personsConcernedBy, type Measure } from '../proposal-state/measure.ts';
import type { GovernanceTables, ProposalRow } from './protocol-status.queries.ts';
import { findVotesDecidedIn } from './votes.queries.ts';

const LOOK_BACK_DAYS = 365;
const MAX_SEARCHED = 200;

export interface RepeatedDecision {
  readonly how: 'ended' | 'rejected';
  /** The members' vote, as it stood when it was counted. */
  readonly vote: ProposalRow;
  readonly decidedAt: Instant;
}

const comparable = (text: string): string =>
  text
    .normalize('NFKC')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]/gu, '');

/** Clause ids are only labels. */
const rulesIn = (measure: Measure): string | undefined =>
  measure.kind === 'adopt-protocol' && measure.clauses.length > 0
    ? contentHash(measure.clauses.map((clause) => ({ ...clause, id: '' })))
    : undefined;

function saysTheSame(one: ProposalRow, other: ProposalRow): boolean {
  const isSame = (part: 'title' | 'prose') =>
    comparable(one[part]) !== '' && comparable(one[part]) === comparable(other[part]);
  const rules = rulesIn(one.measure);
  const isSameText = one.kind === other.kind && isSame('prose');
  return isSame('title') || isSameText || (rules !== undefined && rules === rulesIn(other.measure));
}

const NOT_PURSUED: readonly ProposalRow['state'][] = ['draft', 'inadmissible', 'withdrawn', 'expired'];

/** Two elections can have the same title, so this compares the people too. */
const subjectOf = ({ kind, measure }: ProposalRow): string => String([kind, ...personsConcernedBy(measure)]);

/** Whether one of the newest proposals, written after this one's vote was called, asks the same. */
export function isProposedAgain({ proposal }: GovernanceTables, row: ProposalRow): boolean {
  const { rows } = proposal.list({ order: 'newest', limit: MAX_SEARCHED });
  const later = rows.filter((one) => one.draftedAt > (row.frozenTime ?? '') && !NOT_PURSUED.includes(one.state));
  return later.some((one) => one.key !== row.key && subjectOf(one) === subjectOf(row) && saysTheSame(row, one));
}

/** The proposal whose decision a vote put an end to, if it did. */
function findEnded({ proposal, protocol }: GovernanceTables, vote: ProposalRow): ProposalRow | undefined {
  if (proposal.get(vote.key)?.state !== 'enacted') return undefined;
  const { measure } = decidedTextOf(
    { title: vote.title, prose: vote.prose, measure: vote.measure },
    vote.elected ?? undefined,
  );
  if (measure.kind === 'repeal-protocol')
    return proposal.get(protocol.getAt(measure.protocol, vote.since)?.proposal ?? '');
  if (measure.kind === 'lift-barrier') return proposal.get(measure.barrier);
  return measure.kind === 'resolution' ? proposal.get(resolutionEndedBy(measure) ?? '') : undefined;
}

/** Looks back a year from the council's vote, or from now if there has been none. */
export function findRepeatedDecision(
  tables: GovernanceTables,
  row: ProposalRow,
  now: Instant,
  timeZone: string,
): RepeatedDecision | undefined {
  if (!isForCouncil(row)) return undefined;
  const until = (row.certificate && row.frozenTime) ?? now;
  const to = dayOf(msOf(until), timeZone);
  const votes = findVotesDecidedIn(tables, { from: addDays(to, -LOOK_BACK_DAYS), to }, timeZone);
  for (const { proposal, since, decidedAt, outcome } of votes.toReversed()) {
    const vote = decidedAt <= until ? tables.proposal.getAt(proposal, since) : undefined;
    if (!vote) continue;
    if (outcome === 'NotApproved' && saysTheSame(row, vote)) return { how: 'rejected', vote, decidedAt };
    const ended = outcome === 'passed' ? findEnded(tables, vote) : undefined;
    if (ended && ended.key !== row.key && saysTheSame(row, ended)) return { how: 'ended', vote, decidedAt };
  }
  return undefined;
}
