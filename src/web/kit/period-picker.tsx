// The row of periods to choose from, and the form for any other.
import { parsePeriod } from '#http';
import { addDays, dayOf, FIRST_DAY, LAST_DAY, Rejection, stepAround, type Period } from '#kernel';
import { refusalText } from '../refused.tsx';
import type { Visit } from '../visit.ts';
import { AsOfField } from './as-of-field.tsx';
import { Field } from './form.tsx';

export interface PickedPeriod {
  readonly period: Period;
  /** Why the dates that were asked for cannot be shown. The usual period has then taken their place. */
  readonly wrongDates?: Rejection | undefined;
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

export function readPickedPeriod(visit: Visit, usual = last30Days(visit)): PickedPeriod {
  try {
    return { period: parsePeriod(visit.query, visit.say.timeZone) ?? usual };
  } catch (error) {
    if (error instanceof Rejection) return { period: usual, wrongDates: error };
    throw error;
  }
}

export interface PeriodOption {
  readonly name: string;
  /** Takes the name's place on a phone. */
  readonly short?: string;
  readonly path: string;
  readonly isChosen: boolean;
}

interface Props extends PickedPeriod {
  readonly visit: Visit;
  /** The query parameters that stay when the period changes. */
  readonly keeps?: readonly string[];
  /** By default, the last 30 days and the recent months. */
  readonly options?: readonly PeriodOption[];
}

const renderName = (name: string, short?: string) =>
  short ? [<span class="long">{name}</span>, <span class="short">{short}</span>] : name;

export function PeriodPicker({ visit, period, wrongDates, keeps = [], options }: Props) {
  const { periods: words } = visit.words.dashboards;
  const kept = keeps.flatMap((name) => (visit.query[name] === undefined ? [] : [[name, visit.query[name]]]));
  const recent = [{ period: last30Days(visit), name: words.names.last30Days, short: words.shortNames.last30Days }];
  options ??= [...recent, ...listRecentMonths(visit)].map(({ period: { from, to }, ...names }) => ({
    ...names,
    path: `${visit.path}?${new URLSearchParams([...kept, ['from', from], ['to', to]]).toString()}`,
    isChosen: from === period.from && to === period.to,
  }));
  const chosen = options.find(({ isChosen }) => isChosen);
  const shown = (end: keyof Period) =>
    wrongDates ? visit.query[end] : [FIRST_DAY, LAST_DAY].includes(period[end]) ? '' : period[end];
  return (
    <nav class="periods no-print" aria-label={words.title}>
      {options.map((one) => (
        <a href={visit.to(one.path)} aria-current={one === chosen || undefined}>
          {renderName(one.name, one.short)}
        </a>
      ))}
      <details id="other-dates" open={wrongDates !== undefined}>
        <summary aria-current={!chosen || undefined}>{renderName(words.names.other, words.shortNames.other)}</summary>
        <form action={visit.path}>
          <AsOfField visit={visit} />
          {kept.map(([name, value]) => (
            <input type="hidden" name={name} value={value} />
          ))}
          {(['from', 'to'] as const).map((end) => (
            <Field visit={visit} name={end} label={words[end]} type="date" value={shown(end)} required />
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
