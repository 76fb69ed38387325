// An open call for help follows its gathering. No event says so: the view and the deciders both apply these rules.
import { msOf, type Instant } from '#kernel';
import { shiftedBy, shiftOf, unsettlesHelpers, type Move, type RecordedMove } from '../gatherings/index.ts';
import { isOutstanding, type Call, type Pledge } from './call.ts';

/** A call that was to end with its gathering still does. */
export const endAfterMove = (until: Instant, move: Move): Instant =>
  until === move.from.endsAt ? move.to.endsAt : shiftedBy(until, shiftOf(move));

export function pledgeAfterMove(pledge: Pledge, move: Move): Pick<Pledge, 'dueAt' | 'state'> {
  const { dueAt, state } = pledge;
  if (!isOutstanding(pledge) || !unsettlesHelpers(move)) return { dueAt, state };
  const { from, to } = move;
  // Somebody who was to come for the opening still is.
  const moved = shiftedBy(dueAt, dueAt <= from.startsAt ? msOf(to.startsAt) - msOf(from.startsAt) : shiftOf(move));
  return { dueAt: moved < to.endsAt ? moved : to.endsAt, state: 'unconfirmed' };
}

/** The call as it stands after its gathering's moves. One that had run out stays so, but could be extended, so its pledges move. */
export function followMoves(call: Call, moves: readonly RecordedMove[]): Call {
  if (call.status !== 'open') return call;
  let { until, pledges } = call;
  for (const move of moves) {
    if (move.position > call.since && move.at < until) until = endAfterMove(until, move);
    const entries = Object.entries(pledges).map(
      ([id, pledge]) =>
        [id, pledge.since < move.position ? { ...pledge, ...pledgeAfterMove(pledge, move) } : pledge] as const,
    );
    pledges = Object.fromEntries(entries);
  }
  return { ...call, until, pledges };
}
