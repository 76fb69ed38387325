// Says how outages extended a proposal's latest vote. Pure.
import type { Visit } from '#web/visit.ts';
import type { PhaseChange } from '#governance/deliberation/timeline.ts';
import type { MissedPeriod } from '#governance/proposal-state/certificate.ts';

const BEGINS_A_VOTE: readonly PhaseChange['type'][] = ['ProposalFrozen', 'OverrideVotingOpened', 'ProposalReturned'];

/** More outages than this are summed up in one sentence. */
const MAX_LISTED = 2;

function describePeriods({ words: { decisions }, say, people }: Visit, periods: readonly MissedPeriod[]): string[] {
  const { restored, down, often } = decisions.outage;
  const format = ({ from, to }: MissedPeriod) => ({ from: say.dayAndTime(from), to: say.dayAndTime(to) });
  const isLostInRestore = ({ from }: MissedPeriod) =>
    Iterator.from(people.restore.scan()).some(({ upTo }) => upTo === from);
  const outages = periods.filter((one) => !isLostInRestore(one)).map(format);
  const last = outages.at(-1);
  return [
    ...(last && outages.length > MAX_LISTED
      ? [often({ count: outages.length, ...last })]
      : outages.map((one) => down(one))),
    ...periods.filter(isLostInRestore).map((one) => restored(format(one))),
  ];
}

export function describeOutages(visit: Visit, moves: readonly PhaseChange[]): string[] {
  const { extended, cutShort } = visit.words.decisions.outage;
  const ofVote = moves.slice(moves.findLastIndex(({ type }) => BEGINS_A_VOTE.includes(type)) + 1);
  const missedIn = (type: PhaseChange['type']) => ofVote.flatMap((move) => (move.type === type && move.missed) || []);
  const madeUp = missedIn('VotingExtended');
  // Releases before 3.0 made up only the first outage.
  const lost = missedIn('VotingClosed').filter(({ from }) => madeUp.every((one) => one.from !== from));
  const describe = (periods: readonly MissedPeriod[], consequence: string): string[] =>
    periods.length === 0 ? [] : [...describePeriods(visit, periods), consequence];
  return [...describe(madeUp, extended), ...describe(lost, cutShort)];
}
