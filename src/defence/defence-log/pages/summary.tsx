// The sentences under Defence's headline. They count every kind of attempt, because a dealer without an account can
// never cause a refused request.
import type { VNode } from 'preact';
import { heapsView } from '#custody';
import { dayOf, isInPeriod, msOf, type Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { countReportedAttempts, siphoningView } from '../../siphoning/index.ts';
import { defenceLogView } from '../index.ts';
import { RECENT_DAYS, recentPeriod, renderKeptLately } from './kept.tsx';
import { loadLatestBreaches } from './lately.ts';

/** For members. */
export async function renderAttemptsLately(visit: Visit): Promise<VNode> {
  const { kept } = visit.words.defence;
  const days = RECENT_DAYS;
  const period = recentPeriod(visit);
  const isRecent = (at: Instant): boolean => isInPeriod(dayOf(msOf(at), visit.say.timeZone), period);
  const refused = renderKeptLately(visit, await visit.read(defenceLogView));
  const [reported = 0] = countReportedAttempts(await visit.read(siphoningView), [period]);
  const thefts = [...(await visit.read(heapsView)).theft.scan()].filter(({ at }) => isRecent(at));
  const breaches = (await loadLatestBreaches(visit)).rows.filter(({ occurredAt }) => isRecent(occurredAt));
  const waiting = breaches.filter(({ state }) => state === 'waiting');
  const others = [
    { text: kept.reported, count: reported },
    { text: kept.thefts, count: thefts.length },
    { text: kept.breaches, count: breaches.length - waiting.length },
    { text: kept.waiting, count: waiting.length },
  ].flatMap(({ text, count }) => (count > 0 ? text({ count }) : []));
  if (others.length === 0) return refused ?? <>{kept.none({ days })}</>;
  return (
    <>
      {refused} {kept.others({ list: visit.say.list(others), days, isFurther: refused !== undefined })}
    </>
  );
}
