// The figures on Defence's front page. They count every kind of attempt, because a dealer without an account can never
// cause a refused request.
import type { VNode } from 'preact';
import { heapsView } from '#custody';
import { dayOf, isInPeriod, msOf, type Instant } from '#kernel';
import { Tile } from '#web/kit/tile.tsx';
import type { Visit } from '#web/visit.ts';
import { countReportedAttempts, siphoningView } from '#defence/siphoning';
import { countUpheldRequests } from '#defence/defence-log/defence-log.queries.ts';
import { countDeniedOffers, countRefusedRequests, defenceLogView } from '#defence/defence-log';
import { RECENT_DAYS, recentPeriod } from './kept.tsx';
import { loadLatestBreaches } from './lately.ts';

/** For members. */
export async function renderAttemptsLately(visit: Visit): Promise<VNode> {
  const { viewer, say, words } = visit;
  const { kept, attempts, blocked, upheld } = words.defence;
  const period = recentPeriod(visit);
  const isRecent = (at: Instant): boolean => isInPeriod(dayOf(msOf(at), say.timeZone), period);
  const ofOutsiders = { period, outsiders: true } as const;
  const defence = await visit.read(defenceLogView);
  const requests = countRefusedRequests(defence, viewer, ofOutsiders);
  const rulings = countUpheldRequests(defence, viewer, ofOutsiders);
  // Offers to our own members and facilities are blocked too, such as those over a ration.
  const offers = countDeniedOffers(defence, viewer, { period });
  const toOutsiders = countDeniedOffers(defence, viewer, ofOutsiders);
  const [reported = 0] = countReportedAttempts(await visit.read(siphoningView), [period]);
  const thefts = [...(await visit.read(heapsView)).theft.scan()].filter(({ at }) => isRecent(at)).length;
  const breaches = (await loadLatestBreaches(visit)).rows.filter(({ occurredAt }) => isRecent(occurredAt));
  const waiting = breaches.filter(({ state }) => state === 'waiting').length;
  if (requests + offers + reported + thefts + breaches.length === 0)
    return <p class="attempts-lately soft">{kept.none({ days: RECENT_DAYS })}</p>;

  const link = (count: number, list: string) =>
    count > 0 ? <a href={visit.to(`${list}from=${period.from}&to=${period.to}`)}>{say.number(count)}</a> : '0';
  const offersNote = toOutsiders < offers && [
    `${kept.toOutsiders}: `,
    link(toOutsiders, '/denied-offers?outsiders=true&'),
  ];
  return (
    <div class="attempts-lately">
      <h2>{words.dashboards.periods.names.last30Days}</h2>
      <dl class="tiles">
        <Tile title={attempts.title} notes={[rulings > 0 && `${upheld.mark}: ${say.number(rulings)}`]}>
          {link(requests, '/refused-requests?outsiders=true&')}
        </Tile>
        {offers > 0 && (
          <Tile title={blocked.title} notes={[offersNote]}>
            {link(offers, '/denied-offers?')}
          </Tile>
        )}
        <Tile title={kept.reported}>{say.number(reported)}</Tile>
        <Tile title={kept.thefts}>{say.number(thefts)}</Tile>
        <Tile title={kept.breaches} notes={[waiting > 0 && `${kept.waiting}: ${say.number(waiting)}`]}>
          {say.number(breaches.length - waiting)}
        </Tile>
      </dl>
    </div>
  );
}
