// Says how often an outsider was refused: its siphon attempts, and our blocked offers to it. Outsiders
// who cannot sign in only ever cause the second kind. Each part is counted with the filter of the list that it opens.
import type { VNode } from 'preact';
import { addDays, dayOf, maySee, type Period } from '#kernel';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { countUpheldRequests } from '#defence/defence-log/defence-log.queries.ts';
import {
  countDeniedOffers,
  countRefusedRequests,
  defenceLogView,
  listRefusedRequests,
  type DefenceTables,
} from '#defence/defence-log';
import { loadSummaryNames } from '../siphoning/summary-names.ts';
import { describeRefusedRequest } from './lately.ts';

export const RECENT_DAYS = 30;

/** Ends today, and counts today as a whole day, like the dashboard. */
export function recentPeriod({ say }: Visit): Period {
  const today = dayOf(say.now, say.timeZone);
  return { from: addDays(today, 1 - RECENT_DAYS), to: today };
}

/** For all time. Undefined if nothing was refused. An outsider may not know of our offers, and reads only of its rulings. */
export function renderKeptSoFar(visit: Visit, defence: DefenceTables, party: string): VNode | undefined {
  const { viewer, say } = visit;
  const { kept } = visit.words.defence;
  const filter = { party, outsiders: true } as const;
  const upheld = countUpheldRequests(defence, viewer, filter);
  const rulings = upheld > 0 ? kept.upheld({ count: upheld }) : undefined;
  if (!maySee(viewer, ['community'])) return rulings ? <>{rulings}</> : undefined;
  const attemptCount = countRefusedRequests(defence, viewer, filter);
  const offerCount = countDeniedOffers(defence, viewer, filter);
  const count = attemptCount + offerCount;
  if (count === 0) return undefined;
  const linkList = (path: string) => linkTo(visit.to(`${path}?outsiders=true&party=${party}`));
  const parts = kept.parts({
    attemptCount,
    attempts: say.number(attemptCount),
    toAttempts: linkList('/refused-requests'),
    offerCount,
    offers: say.number(offerCount),
    toOffers: linkList('/denied-offers'),
    isBoth: attemptCount > 0 && offerCount > 0,
  });
  const total = kept.total({ count, times: say.number(count), party: visit.name(party) });
  return <Phrase of={[total, ' ', ...parts, ' ', rulings ?? '']} />;
}

/** For a party's page: how often it was refused, and its latest refused requests. */
export async function loadRefusalsOf(visit: Visit, party: string, limit: number) {
  const defence = await visit.read(defenceLogView);
  const names = await loadSummaryNames(visit);
  const { rows } = listRefusedRequests(defence, visit.viewer, { party, limit });
  const refusals = rows.map((row) => describeRefusedRequest(visit, names, row));
  return { kept: renderKeptSoFar(visit, defence, party), refusals };
}
