// Works out and explains the state to show for a proposal. The stored state is not enough: it stays `enacted` even
// after the protocol is repealed. Pure.
import { votesNeededAgainstAllOthers, isForCouncil } from '#community';
import type { Instant } from '#kernel';
import type { Visit, Words } from '#web/visit.ts';
import { fewestBallotsToChangeOutcome, hasNarrowMargin, isCloseResult } from '#governance/proposal-state/margin.ts';
import { explainFailure } from '../counting/count.ts';
import type { PhaseChange } from '#governance/deliberation/timeline.ts';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import type { ProposalState } from '#governance/proposal-state/machine.ts';
import {
  decidedTextOf,
  partiesConcernedBy,
  resolutionsEndedBy,
  wouldReplace,
  type Measure,
} from '#governance/proposal-state/measure.ts';
import { hasConflictOfInterest } from '#governance/proposal-state/proposal.ts';
import { isAboutViewer } from '#governance/protocol-status/awaiting.queries.ts';
import type { GovernanceTables, ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { findEarlierRival, isOvertakenWhileWaiting } from '#governance/protocol-status/rivals.queries.ts';
import { explainForgoneTerms, explainUndoneOrders, isPartlyEnacted } from './seating.ts';
import { describeOutages } from './outages.ts';
import { isWhollyForgone } from '#governance/protocol-status/won-terms.queries.ts';
import { isOvertakenElection } from '#governance/protocol-status/elections.queries.ts';

type StatusSinceEnactment = keyof Words['decisions']['fate'];

/**
 * How far a proposal has got. `over`: its measure was in force but no longer is. `dropped`: it will never be enacted.
 */
export type ProposalStage = 'undecided' | 'waiting' | 'done' | 'over' | 'dropped';

const WAITING_STATES: readonly ProposalState[] = ['passed', 'contestable', 'timelocked'];
const DROPPED_STATES: readonly ProposalState[] = [
  'failed',
  'enactment-failed',
  'veto-upheld',
  'annulled',
  'expired',
  'superseded',
  'lapsed',
  'withdrawn',
];

/** Whether the proposal is about the reader or a party that the reader represents. */
export const isAboutReader = ({ viewer: { person, parties } }: Visit, row: ProposalRow): boolean =>
  person !== undefined && isAboutViewer(row, { person, parties });

/** Whether the reader may only move the proposal on: it is about them, or is an election that would replace them. */
export const isReaderAtStake = (visit: Visit, row: ProposalRow): boolean =>
  isAboutReader(visit, row) || wouldReplace(row.measure, visit.viewer.roles);

/** Whether a person has a conflict of interest in the proposal, going by the views. */
export function isInvolved({ people, now }: Visit, { proposer, measure, holders }: ProposalRow, one: string): boolean {
  const representatives = partiesConcernedBy(measure).flatMap((party) =>
    [...people.representative.scan({ party })].flatMap(({ person, until }) => (until > now ? person : [])),
  );
  return hasConflictOfInterest({ proposer, text: { measure }, roll: { holders } }, one, representatives);
}

/** Whether the measure is only a statement, with nothing for the service to enforce or to end. */
export const isStatement = (measure: Measure): boolean =>
  (measure.kind === 'resolution' && resolutionsEndedBy(measure).length === 0) ||
  (measure.kind === 'adopt-protocol' && measure.clauses.length === 0);

/** The measure that a proposal enacted. In a vote between options, this is the winning option's measure. */
export const enactedMeasureOf = ({ title, prose, measure, elected }: ProposalRow): Measure =>
  decidedTextOf({ title, prose, measure }, elected ?? undefined).measure;

function statusSinceEnactment(
  { protocol, milestone, resolution }: GovernanceTables,
  row: ProposalRow,
): StatusSinceEnactment | undefined {
  if (row.state !== 'enacted') return undefined;
  const measure = enactedMeasureOf(row);
  if (measure.kind === 'resolution' && measure.ends === undefined) {
    const state = resolution.get(row.key)?.state ?? 'in-force';
    return state === 'in-force' ? 'adopted' : state;
  }
  if (measure.kind !== 'adopt-protocol') return undefined;
  const present = protocol.get(measure.protocol);
  if (present?.proposal === row.key) return isStatement(measure) ? 'adopted' : 'inForce';
  if (present) return 'replaced';
  const [last] = milestone.list({ where: { about: measure.protocol }, order: 'newest', limit: 1 }).rows;
  return last?.what === 'protocol-ended' ? 'ended' : 'repealed';
}

export function proposalStageOf(tables: GovernanceTables, row: ProposalRow): ProposalStage {
  const { state } = row;
  if (isPartlyEnacted(row)) return 'done';
  if (WAITING_STATES.includes(state)) return isWhollyForgone(row) ? 'dropped' : 'waiting';
  if (DROPPED_STATES.includes(state)) return 'dropped';
  if (state !== 'enacted') return 'undecided';
  const fate = statusSinceEnactment(tables, row);
  return fate === undefined || fate === 'inForce' || fate === 'adopted' ? 'done' : 'over';
}

/** The tab that lists the proposal. */
export const proposalTabOf = ({ certificate, state }: ProposalRow): 'open' | 'decided' =>
  certificate !== null || DROPPED_STATES.includes(state) ? 'decided' : 'open';

/**
 * A short label for the proposal's state. Without `tables`, it does not say whether an enacted proposal is still in
 * force.
 */
export function describeProposalState(
  { words: { decisions, room } }: Visit,
  row: ProposalRow,
  tables?: GovernanceTables,
): string {
  if (isPartlyEnacted(row)) return decisions.elections.partly;
  if (isWhollyForgone(row) && WAITING_STATES.includes(row.state)) return decisions.state['enactment-failed'];
  if (row.room !== null && WAITING_STATES.includes(row.state)) return room.result.carried;
  const fate = tables && statusSinceEnactment(tables, row);
  return fate ? decisions.fate[fate] : decisions.state[row.state];
}

/** Says why so few ballots matter. Undefined if the lead itself is narrow, which the figures show. */
function describeNarrowHurdle({ words }: Visit, certificate: Certificate): string | undefined {
  const { why } = words.decisions;
  const { rule, roll, delegation: _, ...own } = certificate;
  if (!hasNarrowMargin({ ...own, rule, roll })) return why.byDelegates;
  const needed = votesNeededAgainstAllOthers(rule, roll);
  if (rule.ofAllMembers && 'yes' in certificate) return why.justMajorityOfAll({ yes: certificate.yes, needed, roll });
  const withoutQuorum = { quorum: { n: 0, d: 1 }, floor: rule.floor, threshold: rule.threshold };
  return hasNarrowMargin({ ...own, roll, rule: withoutQuorum }) ? undefined : why.justQuorum;
}

/** Why a result waits for disputes. The wait for a close result also applies if it rests on the word of officials. */
export function explainWait(visit: Visit, { aftermath, certificate, corrections }: ProposalRow): string {
  const { why } = visit.words.decisions;
  if (certificate?.atTable) return visit.words.councilTable.waits;
  if (certificate && isForCouncil(certificate)) return visit.words.council.waits;
  if (!aftermath?.close || !certificate || !isCloseResult(certificate, corrections ?? undefined)) return why.contest;
  if (!hasNarrowMargin(certificate)) return certificate.hands ? why.tellers : why.attested;
  const count = fewestBallotsToChangeOutcome(certificate) ?? 1;
  return [describeNarrowHurdle(visit, certificate), why.narrow({ count })].filter(Boolean).join(' ');
}

/** Says when a vote that has been called will open. */
export const describeVoteOpening = (visit: Visit, { opensAt, meeting }: ProposalRow): string =>
  opensAt === null
    ? ''
    : visit.words.decisions.why[meeting === null ? 'opens' : 'hands']({ when: visit.formatDayAndTime(opensAt) });

function explainState(visit: Visit, row: ProposalRow, moves: readonly PhaseChange[]): string | undefined {
  const { why } = visit.words.decisions;
  switch (row.state) {
    case 'draft':
      return why.draft({ name: visit.name(row.proposer) });
    case 'inadmissible': {
      const ruling = row.inadmissible;
      return ruling ? why.declined({ name: visit.capitalisedName(ruling.by), reason: ruling.reason }) : undefined;
    }
    case 'frozen':
      return describeVoteOpening(visit, row);
    case 'failed':
      return explainFailure(visit, row);
    case 'contestable':
      return explainWait(visit, row);
    case 'timelocked':
      if (row.timelockedUntil === null) return undefined;
      return row.timelockedUntil === row.aftermath?.notBefore
        ? why.firstDay({ day: visit.say.day(row.timelockedUntil) })
        : why.timelock({ until: visit.formatDeadline(row.timelockedUntil) });
    case 'passed':
      if (row.orders) return explainUndoneOrders(visit, row);
      return row.requires.length > 0 ? why.requires : undefined;
    case 'vetoed':
    case 'override-voting':
      return why.override;
    case 'veto-upheld':
      return isForCouncil(row) ? visit.words.council.vetoed : why.upheld;
    case 'needs-rebase':
      return why.rebase;
    case 'enactment-failed':
      return explainUndoneOrders(visit, row) || (row.forgone ? '' : visit.words.refusals(row.failure ?? ''));
    case 'annulled':
      return why.annulled;
    case 'superseded':
      return why.superseded;
    case 'expired':
    case 'lapsed':
      return why.reasons[moves.at(-1)?.reason as keyof typeof why.reasons];
    default:
      return undefined;
  }
}

/**
 * The deadline for disputing the vote, or null if it cannot be disputed now. Having a contest period is not enough,
 * because a charter can set one without allowing disputes.
 */
export function disputableUntil(
  { now }: Visit,
  { state, aftermath, contestableUntil: until }: ProposalRow,
): Instant | null {
  const isAllowed = state !== 'annulled' && aftermath?.disputes !== undefined;
  return isAllowed && until !== null && until > now ? until : null;
}

/** Says that the vote is being disputed or can still be disputed. undefined if neither is true. */
export function describeDisputeStatus(visit: Visit, row: ProposalRow): string | undefined {
  const { why } = visit.words.decisions;
  if (row.disputes && row.state !== 'annulled') return why.disputed;
  const until = disputableUntil(visit, row);
  return until === null ? undefined : why.disputable({ until: visit.formatDeadline(until) });
}

/** Says that a proposal which has passed will not take effect, if another decision comes first. */
export function describeOvertaking({ words }: Visit, tables: GovernanceTables, row: ProposalRow): string | undefined {
  const { rivals } = words.decisions.calling;
  if (isOvertakenWhileWaiting(tables, row)) return rivals.overtaken;
  const isAhead = ['voting', 'contestable', 'timelocked', 'passed'].includes(row.state);
  if (isAhead && isOvertakenElection(tables, row)) return words.refusals('SeatsFilledSince');
  const first = findEarlierRival(tables, row);
  return first && rivals.comesSecond({ title: first.title });
}

/** Explains why the proposal is in its state. Empty if the state needs no explanation. */
export const explainProposalStatus = (
  visit: Visit,
  tables: GovernanceTables,
  row: ProposalRow,
  moves: readonly PhaseChange[],
): string =>
  [
    !isWhollyForgone(row) && (describeOvertaking(visit, tables, row) ?? explainState(visit, row, moves)),
    ...explainForgoneTerms(visit, row),
    ...describeOutages(visit, moves),
    describeDisputeStatus(visit, row),
  ]
    .filter(Boolean)
    .join(' ');

/** Whether a proposal at this stage may still take effect. */
export const isStillAhead = (stage: ReturnType<typeof proposalStageOf>): boolean =>
  stage === 'undecided' || stage === 'waiting';
