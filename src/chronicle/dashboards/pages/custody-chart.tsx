// Columns of what was taken in and what went out, with the days on which protocols came into force.
import { countDays, isInPeriod } from '#kernel';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Dashboard, Masses } from '../index.ts';
import { Amount, AsTable, Legend, linkEntries, type ChartProps } from './chart-parts.tsx';
import { entryLinks } from './links.ts';
import { dayIn, formatPeriod, percent, placeOf, TimeAxis } from './time-axis.tsx';
import { withMinus } from './wording.ts';

const MEASURES = ['takenIn', 'wentOut'] as const;
/** Each start needs a line of text above the columns. */
const MAX_STARTS = 2;
const MAX_TITLE_LENGTH = 40;
/** The part of a step that its column fills. */
const COLUMN = 0.68;
/** Even the smallest amount must be visible. */
const LOWEST = 0.012;

/** Whether the chart has any column to draw. */
export const hasWeightMoved = ({ custody }: Dashboard): boolean =>
  custody?.bySteps.some((step) => MEASURES.some((measure) => Number(step[measure]) !== 0)) ?? false;

/** How far a step's column reaches up and down. A negative figure is stacked on the other side of the baseline. */
function reachOf({ takenIn, wentOut }: Masses) {
  const [into, out] = [Number(takenIn), Number(wentOut)];
  return { up: Math.max(into, 0) + Math.max(-out, 0), down: Math.max(out, 0) + Math.max(-into, 0) };
}

/** The protocols on material that came into force in the period. If there are many, those that refused most. */
function listStarts({ dashboard }: ChartProps) {
  const starts = dashboard.protocols.flatMap(({ title, phases, refusals, ...protocol }) => {
    if (protocol.kind === 'barrier' || protocol.materials.length === 0) return [];
    const start = phases.find(({ kind }) => kind === 'in-force')?.start;
    if (start === undefined || !isInPeriod(dayIn(dashboard, start), dashboard)) return [];
    return { title, start, refusals: refusals ?? 0, x: placeOf(dashboard, dayIn(dashboard, start)) };
  });
  const refusing = starts.filter(({ refusals }) => refusals > 0).toSorted((a, b) => b.refusals - a.refusals);
  // A label runs towards the middle, so the outermost comes first and passes above the others' lines.
  return (refusing.length > 0 ? refusing : starts)
    .slice(0, MAX_STARTS)
    .toSorted((a, b) => Math.abs(b.x - 0.5) - Math.abs(a.x - 0.5));
}

function Starts(props: ChartProps) {
  const { words, say } = props.visit;
  const starts = listStarts(props);
  if (starts.length === 0) return null;
  const formatDay = countDays(props.dashboard) > 366 ? say.dayAndYear : say.dayAndMonth;
  return (
    <>
      <svg class="enacted" height={`${starts.length * 1.4}em`}>
        {starts.map(({ title, start, x }, row) => (
          <text x={percent(x)} y={`${row * 1.4 + 1}em`} dx={x > 0.5 ? -7 : 7} class={x > 0.5 ? 'before' : undefined}>
            {words.dashboards.custody.start({
              title: shortenToExcerpt(title, MAX_TITLE_LENGTH),
              day: formatDay(start),
            })}
          </text>
        ))}
      </svg>
      <svg class="enacted start-lines">
        {starts.map(({ x }, row) => (
          <line x1={percent(x)} x2={percent(x)} y1={`${row * 1.4 + 0.2}em`} y2="100%" />
        ))}
      </svg>
    </>
  );
}

interface ColumnsProps extends ChartProps {
  readonly bySteps: readonly Masses[];
  /** Kilograms in the unit that the columns are labelled in. */
  readonly perUnit: number;
}

function Columns({ bySteps, perUnit, ...props }: ColumnsProps) {
  const { visit, dashboard } = props;
  const reaches = bySteps.map(reachOf);
  const top = Math.max(...reaches.map(({ up }) => up));
  const bottom = Math.max(...reaches.map(({ down }) => down));
  // Their figures are shown even where the others have no room, to give the scale.
  const peaks = {
    takenIn: reaches.findIndex(({ up }) => up === top),
    wentOut: reaches.findIndex(({ down }) => down === bottom),
  };
  const height = top + bottom;
  const yOf = (amount: number): string => percent(height === 0 ? 1 : (top - amount) / height);
  const xOf = (steps: number): string => percent(steps / bySteps.length);
  const label = (amount: number): string =>
    withMinus(visit.say.decimal(Number((amount / perUnit).toFixed(2)) || amount / perUnit, 2));
  return (
    <svg class="columns-plot" data-room={[6, 14, 31].find((most) => bySteps.length <= most) ?? 'none'}>
      <line class="baseline" x2="100%" y1={yOf(0)} y2={yOf(0)} />
      {dashboard.steps.flatMap((step, index) =>
        MEASURES.map((measure) => {
          const amount = Number(bySteps[index]?.[measure] ?? 0);
          const { up = 0, down = 0 } = reaches[index] ?? {};
          if (amount === 0) return null;
          const isIn = measure === 'takenIn';
          const size = Math.max(Math.abs(amount), height * LOWEST);
          const upperEnd = amount > 0 ? (isIn ? size : 0) : isIn ? size - down : up;
          const href = linkEntries(props, entryLinks.movements(step, measure));
          const shapes = (
            <>
              <rect
                class={measure}
                x={xOf(index + (1 - COLUMN) / 2)}
                y={yOf(upperEnd)}
                width={xOf(COLUMN)}
                height={percent(size / height)}
              />
              <text
                class={index === peaks[measure] ? 'peak' : undefined}
                x={xOf(index + 0.5)}
                y={yOf(isIn ? up : -down)}
                dy={isIn ? '-.45em' : '1.3em'}
              >
                {label(amount)}
              </text>
            </>
          );
          // The table has the same links, for keyboards and screen readers.
          return href === undefined ? (
            shapes
          ) : (
            <a href={href} tabindex={-1}>
              {shapes}
            </a>
          );
        }),
      )}
    </svg>
  );
}

/** Draws nothing for a reader who may not see the totals. */
export function CustodyChart(props: ChartProps) {
  const { visit, dashboard } = props;
  if (!dashboard.custody) return null;
  const { bySteps } = dashboard.custody;
  const { custody, measures, charts } = visit.words.dashboards;
  const isTonnes = bySteps.some((step) => MEASURES.some((measure) => Math.abs(Number(step[measure])) >= 10_000));
  return (
    <div class="chart custody-chart">
      <p class="scale">{custody.scale({ isTonnes, step: dashboard.step })}</p>
      <div class="plot" aria-hidden="true">
        <Starts {...props} />
        <Columns {...props} bySteps={bySteps} perUnit={isTonnes ? 1000 : 1} />
      </div>
      <TimeAxis visit={visit} dashboard={dashboard} />
      <div class="under">
        <Legend
          of={[
            ['takenIn', measures.takenIn],
            ['wentOut', custody.wentToOutsiders],
          ]}
        />
        <AsTable visit={visit} id="custody-table">
          <thead>
            <tr>
              <th>{charts.when}</th>
              {MEASURES.map((measure) => (
                <th class="n">{measures[measure]}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {dashboard.steps.map((step, index) => (
              <tr>
                <th scope="row">{formatPeriod(visit, step)}</th>
                {MEASURES.map((measure) => (
                  <td class="n">
                    <Amount {...props} period={step} measure={measure} amount={bySteps[index]?.[measure] ?? '0'} />
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </AsTable>
      </div>
    </div>
  );
}
