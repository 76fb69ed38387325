// A proposal's timeline: what has happened to it, and what comes next. Pure.
import { after, maySee, SYSTEM_ACTOR, type Instant } from '#kernel';
import { formatDuration } from '#web/kit/clause.ts';
import type { Step } from '#web/kit/steps.tsx';
import type { Visit } from '#web/visit.ts';
import type { PhaseChange } from '#governance/deliberation/timeline.ts';
import { earliestEnactment } from '#governance/proposal-state/earliest-start.ts';
import {
  type GovernanceTables,
  isVotingOpen,
  type ProposalRow,
} from '#governance/protocol-status/protocol-status.queries.ts';
import { disputableUntil, enactedMeasureOf, isStatement } from './state.ts';
import { isForCouncil } from '#community';
import { isWhollyForgone } from '#governance/protocol-status/won-terms.queries.ts';

const STEPS_OF_A_BALLOT: readonly PhaseChange['type'][] = ['VotingOpened', 'PollsClosed', 'VotingClosed'];

const isOutageStep = ({ type, reason }: Pick<PhaseChange, 'type' | 'reason'>): boolean =>
  type === 'VotingExtended' && reason === 'Outage';

function describeTimelineEvent(
  visit: Visit,
  row: ProposalRow,
  { type, by, at, atTable, reason }: PhaseChange,
): string | undefined {
  const { step } = visit.words.decisions;
  const name = visit.nameOf(by);
  if (type === 'ProposalDrafted') return step.proposed({ name });
  if (type === 'ProposalAdmitted') return by === SYSTEM_ACTOR ? step.sponsored : step.admitted({ name });
  if (type === 'ProposalFoundInadmissible')
    return maySee(visit.viewer, ['community']) ? step.declined({ name }) : undefined;
  if (type === 'ProposalRevised') return step.revised({ name });
  if (type === 'ProposalTakenOver') return step.takenOver({ name });
  if (type === 'ProposalFrozen') return atTable ? visit.words.councilTable.step : step.called({ name });
  // The row stores only the latest vote's roll size, so earlier votes are described without one.
  const isLatest = row.frozenTime !== null && at >= row.frozenTime;
  if (type === 'VotingOpened' && row.rollSize !== null && isLatest && !isForCouncil(row))
    return step.opened({ roll: visit.say.number(row.rollSize) });
  if (type === 'ProposalEnacted' && isStatement(enactedMeasureOf(row))) return step.adopted;
  if (isOutageStep({ type, reason })) return visit.words.decisions.outage.step;
  if (type === 'ProposalReturned' && reason === 'Interrupted') return visit.words.decisions.outage.interrupted;
  if (type === 'VotingClosed' && row.meeting !== null) return step.handsCounted;
  return step.past[type as keyof typeof step.past];
}

/** Adds a text to those of the same minute. Somebody who both admits a proposal and calls its vote is named once. */
function joinSteps(visit: Visit, before: string, text: string, { by }: PhaseChange): string {
  const { step } = visit.words.decisions;
  const name = visit.nameOf(by);
  const admitted = step.admitted({ name });
  if (name !== undefined && text === step.called({ name }) && before.endsWith(admitted))
    return before.slice(0, -admitted.length) + step.admittedAndCalled({ name });
  return before.endsWith('.') ? `${before} ${text}` : `${before} · ${text}`;
}

/** Lists the past steps. Events in the same minute are merged into one step. */
export function listPastSteps(visit: Visit, row: ProposalRow, moves: readonly PhaseChange[]): Step[] {
  const steps = new Map<string, Step>();
  // Changes to a draft concern nobody, and visitors see none from before the admission.
  const shownFrom = maySee(visit.viewer, ['community']) ? 'ProposalSubmitted' : 'ProposalAdmitted';
  let showsChanges = false;
  let isAtTable = false;
  for (const [index, move] of moves.entries()) {
    // A computer that is off at night extends the vote every morning.
    const next = moves.slice(index + 1).find(({ type }) => type !== 'PollsClosed');
    if (isOutageStep(move) && next && isOutageStep(next)) continue;
    if (move.type === 'ProposalFrozen') isAtTable = move.atTable === true;
    if (isAtTable && STEPS_OF_A_BALLOT.includes(move.type)) continue;
    showsChanges ||= move.type === shownFrom;
    if (move.type === 'ProposalRevised' && !showsChanges) continue;
    const text = describeTimelineEvent(visit, row, move);
    if (text === undefined) continue;
    const minute = move.at.slice(0, 'yyyy-mm-ddThh:mm'.length);
    const before = steps.get(minute);
    if (before?.text.endsWith(text)) continue;
    steps.set(minute, { at: move.at, text: before ? joinSteps(visit, before.text, text, move) : text, isAhead: false });
  }
  return [...steps.values()];
}

export function listDoneStep({ words }: Visit, { resolution }: GovernanceTables, { key }: ProposalRow): Step[] {
  const { state, endedAt } = resolution.get(key) ?? {};
  return state === 'done' && endedAt ? [{ at: endedAt, text: words.decisions.markedDone, isAhead: false }] : [];
}

type UpcomingStep = readonly [at: Instant | null, text: string];

/** The steps for when the vote closes and when its result would take effect. */
function closingStepsOf(visit: Visit, row: ProposalRow, closesAt: Instant): UpcomingStep[] {
  const { step } = visit.words.decisions;
  // The usual waiting periods do not apply to emergency votes, votes to override a veto, or statements.
  if (row.emergency !== null || row.vetoedCertificate !== null || isStatement(row.measure))
    return [[closesAt, step.closes]];
  const { close, ...usual } = row.aftermath ?? {};
  const ifClose = close ? ` ${step.ifClose({ time: formatDuration(visit, close) })}` : '';
  const earliest = earliestEnactment(closesAt, usual);
  return earliest > closesAt
    ? [
        [closesAt, step.closes + ifClose],
        [earliest, step.forceLater],
      ]
    : [[closesAt, `${step.closes} ${step.force}${ifClose}`]];
}

/** How long before it begins the period is mentioned in which a ballot can extend the vote. */
const SWING_NOTICE = { days: 1 };

const swingIfNear = ({ now }: Visit, { swingFrom }: ProposalRow): Instant | null =>
  swingFrom !== null && swingFrom <= after(now, SWING_NOTICE) ? swingFrom : null;

export function listUpcomingSteps(visit: Visit, row: ProposalRow): Step[] {
  const { step } = visit.words.decisions;
  const { state, opensAt, closesAt } = row;
  if (isWhollyForgone(row) && !isVotingOpen(row)) return [];
  const stepIfInState = (when: string, at: Instant | null, text: string): UpcomingStep => [
    state === when ? at : null,
    text,
  ];
  const coming: UpcomingStep[] = [
    stepIfInState('frozen', opensAt, row.meeting === null ? step.opens : step.hands),
    ...((state === 'frozen' || isVotingOpen(row)) && row.meeting === null && closesAt !== null
      ? [[swingIfNear(visit, row), step.swing] as const, ...closingStepsOf(visit, row, closesAt)]
      : []),
    stepIfInState('canvass', row.canvassUntil, step.canvass),
    stepIfInState('unsealing', row.unsealingUntil, step.unsealing),
    [disputableUntil(visit, row), step.dispute],
    stepIfInState('timelocked', row.vetoUntil, step.guardians),
    stepIfInState('timelocked', row.timelockedUntil, step.waits),
    stepIfInState('contestable', row.aftermath?.notBefore ?? null, step.waits),
  ];
  return coming.flatMap(([at, text]) =>
    at !== null && at > visit.now ? [{ at, text, isAhead: true, isEnd: closesAt !== null && at >= closesAt }] : [],
  );
}
