// The figures on a live page. They cover the whole community, so they do not reveal where any material is.
import { callsView, listCalls } from '#defence/calls-for-help';
import { add, negated, type Instant, type Quantity } from '#kernel';
import type { ReadView } from '#runtime';
import { countOffersBlockedSince, defenceLogView } from '#defence/defence-log';
import { computeTotals } from '../stories/index.ts';

export interface LiveFigures {
  /** When the gathering or incident began. */
  readonly from: Instant;
  readonly refusals: number;
  readonly deniedOffers: number;
  readonly takenIn: Quantity;
  /** How many people arrived in response to the gathering's or incident's calls for help. */
  readonly helpers: number;
}

/** Computes the figures for the period between two log positions. */
export async function computeLiveFigures(
  page: string,
  from: Instant,
  start: ReadView,
  end: ReadView,
): Promise<LiveFigures> {
  const [before, since, calls] = await Promise.all([computeTotals(start), computeTotals(end), end(callsView)]);
  const needs = listCalls(calls, from, { subject: page }).rows.flatMap((call) => call.needs);
  return {
    from,
    refusals: since.refusals - before.refusals,
    deniedOffers: countOffersBlockedSince(await start(defenceLogView), await end(defenceLogView)),
    takenIn: add(since.takenIn, negated(before.takenIn)),
    helpers: needs.filter(({ kind }) => kind === 'hands').reduce((sum, { here }) => sum + here, 0),
  };
}
