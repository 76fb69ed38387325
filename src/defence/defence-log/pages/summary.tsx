// The figures on Defence's front page. They count every kind of attempt, because a dealer without an account can never
// cause a refused request.
import type { VNode } from 'preact';
import { heapsView } from '#custody';
import { dayOf, isInPeriod, msOf, type Instant } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { countReportedAttempts, siphoningView } from '../../siphoning/index.ts';
import { countUpheldRequests } from '../defence-log.queries.ts';
import { countDeniedOffers, countRefusedRequests, defenceLogView } from '../index.ts';
import { RECENT_DAYS, recentPeriod } from './kept.tsx';
import { loadLatestBreaches } from './lately.ts';

interface Figure {
  readonly label: string;
  readonly count: number;
  /** The list of what was counted. */
  readonly href?: string;
  readonly note?: Figure | false;
}

async function countAttemptsLately(visit: Visit): Promise<Figure[]> {
  const { viewer } = visit;
  const { kept, attempts, blocked, upheld } = visit.words.defence;
  const period = recentPeriod(visit);
  const isRecent = (at: Instant): boolean => isInPeriod(dayOf(msOf(at), visit.say.timeZone), period);
  const days = `from=${period.from}&to=${period.to}`;
  const ofOutsiders = { period, outsiders: true } as const;
  const defence = await visit.read(defenceLogView);
  const rulings = countUpheldRequests(defence, viewer, ofOutsiders);
  const [reported = 0] = countReportedAttempts(await visit.read(siphoningView), [period]);
  const thefts = [...(await visit.read(heapsView)).theft.scan()].filter(({ at }) => isRecent(at));
  const breaches = (await loadLatestBreaches(visit)).rows.filter(({ occurredAt }) => isRecent(occurredAt));
  const waiting = breaches.filter(({ state }) => state === 'waiting').length;
  // Offers to our own members and facilities are blocked too, such as those over a ration.
  const offers = {
    label: blocked.title,
    count: countDeniedOffers(defence, viewer, { period }),
    href: `/denied-offers?${days}`,
    note: {
      label: kept.toOutsiders,
      count: countDeniedOffers(defence, viewer, ofOutsiders),
      href: `/denied-offers?outsiders=true&${days}`,
    },
  };
  return [
    {
      label: attempts.title,
      count: countRefusedRequests(defence, viewer, ofOutsiders),
      href: `/refused-requests?outsiders=true&${days}`,
      note: rulings > 0 && { label: upheld.mark, count: rulings },
    },
    ...(offers.count > 0 ? [{ ...offers, note: offers.note.count < offers.count && offers.note }] : []),
    { label: kept.reported, count: reported },
    { label: kept.thefts, count: thefts.length },
    {
      label: kept.breaches,
      count: breaches.length - waiting,
      note: waiting > 0 && { label: kept.waiting, count: waiting },
    },
  ];
}

/** For members. */
export async function renderAttemptsLately(visit: Visit): Promise<VNode> {
  const { say, words } = visit;
  const figures = await countAttemptsLately(visit);
  if (figures.every(({ count, note }) => count === 0 && !note))
    return <p class="attempts-lately soft">{words.defence.kept.none({ days: RECENT_DAYS })}</p>;
  const renderCount = ({ count, href }: Figure) =>
    href && count > 0 ? <a href={visit.to(href)}>{say.number(count)}</a> : say.number(count);
  return (
    <div class="attempts-lately">
      <h2>{words.dashboards.periods.names.last30Days}</h2>
      <dl class="tiles">
        {figures.map(({ note, ...figure }) => (
          <div>
            <dt>{figure.label}</dt>
            <dd class="figure">
              <b>{renderCount(figure)}</b>
            </dd>
            {note && (
              <dd>
                {note.label}: {renderCount(note)}
              </dd>
            )}
          </div>
        ))}
      </dl>
    </div>
  );
}
