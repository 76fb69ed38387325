// Says how often outsiders were refused: their siphon attempts, and our blocked offers to them. Outsiders
// who cannot sign in only ever cause the second kind. Each part is counted with the filter of the list that it opens.
import type { VNode } from 'preact';
import { addDays, dayOf, defined, maySee, type Period } from '#kernel';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { countUpheldRequests } from '../defence-log.queries.ts';
import { countDeniedOffers, countRefusedRequests, type DefenceTables, type RefusalFilter } from '../index.ts';

export const RECENT_DAYS = 30;

/** Ends today, and counts today as a whole day, like the dashboard. */
export function recentPeriod({ say }: Visit): Period {
  const today = dayOf(say.now, say.timeZone);
  return { from: addDays(today, 1 - RECENT_DAYS), to: today };
}

function linkToList(visit: Visit, path: string, { outsiders, period, protocol, party }: RefusalFilter) {
  const query = new URLSearchParams(defined({ outsiders: outsiders && 'true', ...period, protocol, party }));
  return linkTo(visit.to(`${path}?${query.toString()}`));
}

function describeKept(visit: Visit, defence: DefenceTables, asked: RefusalFilter, days?: number) {
  const { viewer, say, words } = visit;
  const filter = { ...asked, outsiders: true } as const;
  const attemptCount = countRefusedRequests(defence, viewer, filter);
  const offerCount = countDeniedOffers(defence, viewer, filter);
  const count = attemptCount + offerCount;
  const party = asked.party && visit.name(asked.party);
  const parts = words.defence.kept.parts({
    attemptCount,
    attempts: say.number(attemptCount),
    toAttempts: linkToList(visit, '/refused-requests', filter),
    offerCount,
    offers: say.number(offerCount),
    toOffers: linkToList(visit, '/denied-offers', filter),
    isBoth: attemptCount > 0 && offerCount > 0,
  });
  const total = words.defence.kept.total({ count, times: say.number(count), party, days });
  const upheld = countUpheldRequests(defence, viewer, filter);
  const rulings = upheld > 0 ? [words.defence.kept.upheld({ count: upheld }), ' '] : [];
  return { count, offerCount, sentence: count === 0 ? [] : [total, ' ', ...parts, ' ', ...rulings] };
}

/** For all time. Undefined if nothing was refused. An outsider may not know of our offers, and reads only of its rulings. */
export function renderKeptSoFar(
  visit: Visit,
  defence: DefenceTables,
  of: Pick<RefusalFilter, 'protocol' | 'party'>,
): VNode | undefined {
  if (!maySee(visit.viewer, ['community'])) {
    const upheld = countUpheldRequests(defence, visit.viewer, of);
    return upheld === 0 ? undefined : <>{visit.words.defence.kept.upheld({ count: upheld })}</>;
  }
  const { count, sentence } = describeKept(visit, defence, of);
  return count === 0 ? undefined : <Phrase of={sentence} />;
}

/** For members. Also mentions the offers that were blocked within the community, such as those over a ration. */
export function renderKeptLately(visit: Visit, defence: DefenceTables, protocol?: string): VNode | undefined {
  const { kept } = visit.words.defence;
  const filter = { period: recentPeriod(visit), protocol };
  const days = RECENT_DAYS;
  const { offerCount, sentence } = describeKept(visit, defence, filter, days);
  const count = countDeniedOffers(defence, visit.viewer, filter);
  const link = linkToList(visit, '/denied-offers', filter);
  const allOffers = kept.allOffers({ link, count, times: visit.say.number(count), days, isMixed: sentence.length > 0 });
  const said = count > offerCount ? [...sentence, ...allOffers] : sentence;
  return said.length > 0 ? <Phrase of={said} /> : undefined;
}
