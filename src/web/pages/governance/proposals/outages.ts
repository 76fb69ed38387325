// Says how outages extended a proposal's latest vote, or cut it short. Pure.
import { after } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { PhaseChange } from '#governance/deliberation/timeline.ts';
import { CLOSED_IN_TIME } from '#governance/proposal-state/extensions.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';

const BEGINS_A_VOTE: readonly PhaseChange['type'][] = ['ProposalFrozen', 'OverrideVotingOpened', 'ProposalReturned'];

export function describeOutages(visit: Visit, { closesAt }: ProposalRow, moves: readonly PhaseChange[]): string[] {
  const { outage: words } = visit.words.decisions;
  const { dayAndTime } = visit.say;
  const ofVote = moves.slice(moves.findLastIndex(({ type }) => BEGINS_A_VOTE.includes(type)) + 1);
  const missedIn = (type: PhaseChange['type']) => ofVote.flatMap((move) => (move.type === type && move.missed) || []);
  const madeUp = missedIn('VotingExtended');
  const lost = missedIn('VotingClosed').filter(({ from }) => madeUp.every((one) => one.from !== from));
  const isLostInRestore = (from: string) => [...visit.people.restore.scan()].some(({ upTo }) => upTo === from);
  const describe = (periods: typeof lost, consequence: string): string[] =>
    periods.length === 0
      ? []
      : [
          ...periods.map(({ from, to }) =>
            (isLostInRestore(from) ? words.restored : words.down)({ from: dayAndTime(from), to: dayAndTime(to) }),
          ),
          consequence,
        ];

  // A shorter outage leaves no trace but a late close.
  const close = ofVote.findLast(({ type }) => type === 'PollsClosed' || type === 'VotingExtended');
  const isLate = close?.type === 'PollsClosed' && closesAt !== null && close.at > after(closesAt, CLOSED_IN_TIME);
  const isUnexplained = isLate && lost.every(({ to }) => to < closesAt);
  return [
    ...describe(madeUp, words.extended),
    ...describe(lost, words.notAgain),
    ...(isUnexplained ? [words.atTheEnd({ back: dayAndTime(close.at) })] : []),
  ];
}
