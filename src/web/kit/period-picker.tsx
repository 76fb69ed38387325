// The dashboard's row of periods, for pages whose figures are settled by the month.
import { parsePeriod } from '#http';
import { addDays, dayOf, FIRST_DAY, LAST_DAY, Rejection, stepAround, type Period } from '#kernel';
import { refusalText } from '../refused.tsx';
import type { Visit } from '../visit.ts';
import { Field } from './form.tsx';

export interface PickedPeriod {
  readonly period: Period;
  /** Why the dates that were asked for cannot be shown. The last 30 days have then taken their place. */
  readonly wrongDates?: Rejection;
}

function last30Days({ say }: Visit): Period {
  const to = dayOf(say.now, say.timeZone);
  return { from: addDays(to, -29), to };
}

/** This month, and the one before. */
export const listRecentMonths = ({ say }: Visit) =>
  [0, -1].map((later) => {
    const period = stepAround(dayOf(say.now, say.timeZone), 'month', later);
    return { period, name: say.monthAndYear(say.noonOn(period.from)), short: say.month(say.noonOn(period.from)) };
  });

export function readPickedPeriod(visit: Visit): PickedPeriod {
  try {
    return { period: parsePeriod(visit.query, visit.say.timeZone) ?? last30Days(visit) };
  } catch (error) {
    if (error instanceof Rejection) return { period: last30Days(visit), wrongDates: error };
    throw error;
  }
}

/** `keeps` names the query parameters that stay when the period changes. */
export function PeriodPicker({
  visit,
  period,
  wrongDates,
  keeps = [],
}: PickedPeriod & { readonly visit: Visit; readonly keeps?: readonly string[] }) {
  const { periods: words } = visit.words.dashboards;
  const kept = Object.entries(visit.query).flatMap(([name, value = '']) =>
    keeps.includes(name) ? [[name, value]] : [],
  );
  const choices = [{ period: last30Days(visit), short: words.shortNames.last30Days }, ...listRecentMonths(visit)];
  const chosen = choices.find(({ period: { from, to } }) => from === period.from && to === period.to);
  const shown = (end: keyof Period) => ([FIRST_DAY, LAST_DAY].includes(period[end]) ? '' : period[end]);
  return (
    <nav class="periods picker no-print" aria-label={words.title}>
      {choices.map((one) => (
        <a
          href={visit.to(`${visit.path}?${new URLSearchParams([...kept, ...Object.entries(one.period)]).toString()}`)}
          aria-current={one === chosen || undefined}
        >
          {one.short}
        </a>
      ))}
      <details id="other-dates" open={wrongDates !== undefined}>
        <summary aria-current={!chosen || undefined}>{words.shortNames.other}</summary>
        <form action={visit.path}>
          {visit.isPast && <input type="hidden" name="asOf" value={visit.position} />}
          {kept.map(([name, value]) => (
            <input type="hidden" name={name} value={value} />
          ))}
          {(['from', 'to'] as const).map((end) => (
            <Field
              visit={visit}
              name={end}
              label={words[end]}
              type="date"
              value={wrongDates ? visit.query[end] : shown(end)}
            />
          ))}
          <button class="btn">{words.show}</button>
          {wrongDates && (
            <p class="wrong" role="alert" id="mend" tabindex={-1}>
              {refusalText(visit, wrongDates)}
            </p>
          )}
        </form>
      </details>
    </nav>
  );
}
