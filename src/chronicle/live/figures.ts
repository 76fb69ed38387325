// The figures on a live page. They cover the whole community, so they do not reveal where any material is.
import { communityView, readCommunity } from '#community';
import { callsView, listCalls } from '#defence/calls-for-help';
import { dayOf, LAST_DAY, msOf, subtractAmounts, type Instant, type Quantity } from '#kernel';
import type { ReadView } from '#runtime';
import { countOffersBlockedSince, defenceLogView } from '#defence/defence-log';
import { readFiguresSoFar, type FiguresSoFar } from '../dashboards/index.ts';

export interface LiveFigures {
  /** When the gathering or incident began. */
  readonly from: Instant;
  readonly refusals: number;
  readonly deniedOffers: number;
  readonly takenIn: Quantity;
  /** How many people arrived in response to the gathering's or incident's calls for help. */
  readonly helpers: number;
}

const weighTakenIn = ({ totals }: FiguresSoFar): string => totals.find(({ unit }) => unit === 'KGM')?.takenIn ?? '0';

/** What the dashboard's figures gained between two log positions, on the first day and after it. */
export async function computeLiveFigures(
  page: string,
  from: Instant,
  start: ReadView,
  end: ReadView,
): Promise<LiveFigures> {
  const timeZone = readCommunity(await end(communityView))?.timeZone ?? 'UTC';
  const days = { from: dayOf(msOf(from), timeZone), to: LAST_DAY };
  const [before, since, calls] = await Promise.all([
    readFiguresSoFar(start, days),
    readFiguresSoFar(end, days),
    end(callsView),
  ]);
  const needs = listCalls(calls, from, { subject: page }).rows.flatMap((call) => call.needs);
  return {
    from,
    refusals: since.kept.siphonAttempts - before.kept.siphonAttempts,
    deniedOffers: countOffersBlockedSince(await start(defenceLogView), await end(defenceLogView)),
    takenIn: { amount: subtractAmounts(weighTakenIn(since), weighTakenIn(before)), unit: 'KGM' },
    helpers: needs.filter(({ kind }) => kind === 'hands').reduce((sum, { here }) => sum + here, 0),
  };
}
