// Formats needs and pledges as text.
import { isolate } from '#messages';
import { isOutstanding, type Board, type Need, type Pledge } from '#defence/calls-for-help';
import type { Visit } from '#web/visit.ts';

/** For example `200 kg`, or `3` if the need has no unit. */
export const formatNeedAmount = ({ say }: Visit, { unit }: Need, amount: number): string =>
  unit === undefined ? say.number(amount) : `${say.number(amount)} ${unit}`;

/** For example `Ice: 200 kg`. */
const describeNeed = (visit: Visit, need: Need, amount: number): string =>
  `${isolate(need.what)}: ${formatNeedAmount(visit, need, amount)}`;

/**
 * Describes a pledge, such as `Ice: 200 kg`. Returns an empty string if the organiser has since removed that need,
 * which is possible once the pledge is withdrawn.
 */
export function describePledge(visit: Visit, { needs }: Board, pledge: Pledge): string {
  const need = needs.find((one) => one.need === pledge.need);
  return need ? describeNeed(visit, need, pledge.amount) : '';
}

/** Nobody is expected once the call has ended, however it ended. */
export function describePledgeState(visit: Visit, board: Board, pledge: Pledge): string {
  const words = visit.words.callsForHelp;
  if (board.state === 'ended' && isOutstanding(pledge)) return words.noLongerNeeded;
  return words.pledgeStates[pledge.state]({ when: visit.formatDayAndTime(pledge.dueAt) });
}

/** Lists what is still missing, or says that the call has enough or has ended. */
export function describeCallStatus(visit: Visit, { state, needs }: Board): string {
  const words = visit.words.callsForHelp;
  if (state !== 'open') return words.states[state];
  const missing = needs.filter((need) => need.missing > 0);
  return words.stillMissing({
    needs: missing.map((need) => `${isolate(need.what)} (${formatNeedAmount(visit, need, need.missing)})`).join(', '),
  });
}
