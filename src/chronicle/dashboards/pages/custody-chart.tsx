// Columns of what was taken in and what went out, with the days on which protocols came into force.
import { listInForce } from '#governance';
import { countDays, isInPeriod } from '#kernel';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import type { Dashboard, Masses } from '../index.ts';
import { Amount, AsTable, Legend, linkAmount, type ChartProps } from './chart-parts.tsx';
import { dayIn, formatPeriod, isPartial, percent, placeOf, TimeAxis } from './time-axis.tsx';
import { formatAlike, withMinus } from './wording.ts';

/** Each start needs a line of text above the columns. */
const MAX_STARTS = 2;
const MAX_TITLE_LENGTH = 40;
/** The part of a step that its column fills. */
const COLUMN = 0.68;
/** Even the smallest amount must be visible. */
const LOWEST = 0.012;

/** What went to outsiders. Visitors get only the net figure. */
export const outwardMeasure = ({ custody }: Dashboard) => (custody?.passedOn === null ? 'wentOut' : 'passedOn');

const measuresOf = (dashboard: Dashboard) => ['takenIn', outwardMeasure(dashboard)] as const;

/** Whether the chart has any column to draw. */
export const hasWeightMoved = (dashboard: Dashboard): boolean =>
  dashboard.custody?.bySteps.some((step) => measuresOf(dashboard).some((one) => Number(step[one]) !== 0)) ?? false;

/** How far a step's column reaches up and down. A negative figure is stacked on the other side of the baseline. */
function reachOf({ takenIn, passedOn, wentOut }: Masses) {
  const [into, out] = [Number(takenIn), Number(passedOn ?? wentOut)];
  return { up: Math.max(into, 0) + Math.max(-out, 0), down: Math.max(out, 0) + Math.max(-into, 0) };
}

/** The protocols on material that came into force in the period. If there are many, those that refused most. */
function listStarts({ visit: { words, say }, dashboard, isReport }: ChartProps) {
  const formatDay = countDays(dashboard) > 366 ? say.dayAndYear : say.dayAndMonth;
  const starts = dashboard.protocols.flatMap(({ title, ...protocol }) => {
    if (protocol.kind === 'barrier' || protocol.materials.length === 0) return [];
    const start = listInForce(protocol)[0]?.start;
    if (start === undefined || !isInPeriod(dayIn(dashboard, start), dashboard)) return [];
    const refusals = (isReport ? protocol.refusals : protocol.keptFromOutsiders?.count) ?? 0;
    const label = words.dashboards.custody.start({
      title: shortenToExcerpt(title, MAX_TITLE_LENGTH),
      day: formatDay(start),
    });
    return { label, refusals, x: placeOf(dashboard, dayIn(dashboard, start)) };
  });
  const refusing = starts.filter(({ refusals }) => refusals > 0).toSorted((a, b) => b.refusals - a.refusals);
  // A label runs towards the middle, so the outermost comes first and passes above the others' lines.
  return (refusing.length > 0 ? refusing : starts)
    .slice(0, MAX_STARTS)
    .toSorted((a, b) => Math.abs(b.x - 0.5) - Math.abs(a.x - 0.5));
}

type StartsProps = { readonly starts: ReturnType<typeof listStarts> };

/** A wide chart has each label beside its line. */
const StartLabels = ({ starts }: StartsProps) => (
  <>
    <svg class="enacted" height={`${starts.length * 1.4}em`}>
      {starts.map(({ label, x }, row) => (
        <text x={percent(x)} y={`${row * 1.4 + 1}em`} dx={x > 0.5 ? -7 : 7} class={x > 0.5 ? 'before' : undefined}>
          {label}
        </text>
      ))}
    </svg>
    <svg class="start-lines">
      {starts.map(({ x }, row) => (
        <line x1={percent(x)} x2={percent(x)} y1={`${row * 1.4 + 0.2}em`} y2="100%" />
      ))}
    </svg>
  </>
);

/** A narrow chart has the labels above it instead, from left to right. Screen readers read these. */
const StartKey = ({ starts }: StartsProps) => (
  <ul class="start-key">
    {starts
      .toSorted((a, b) => a.x - b.x)
      .map(({ label }) => (
        <li>{label}</li>
      ))}
  </ul>
);

interface ColumnsProps extends ChartProps {
  readonly bySteps: readonly Masses[];
  /** 1,000 if the columns are labelled in tonnes. */
  readonly perUnit: number;
}

function Columns({ bySteps, perUnit, ...props }: ColumnsProps) {
  const { visit, dashboard } = props;
  const reaches = bySteps.map(reachOf);
  const top = Math.max(...reaches.map(({ up }) => up));
  const bottom = Math.max(...reaches.map(({ down }) => down));
  // Their figures are shown even where the others have no room, to give the scale.
  const [highest, lowest] = [
    reaches.findIndex(({ up }) => up === top),
    reaches.findIndex(({ down }) => down === bottom),
  ];
  const height = top + bottom;
  const yOf = (amount: number): string => percent(height === 0 ? 1 : (top - amount) / height);
  const xOf = (steps: number): string => percent(steps / bySteps.length);
  const label = (amount: number): string =>
    withMinus(visit.say.decimal(Number((amount / perUnit).toFixed(2)) || amount / perUnit, 2));
  return (
    <svg class="columns-plot" data-room={[6, 14, 31].find((most) => bySteps.length <= most) ?? 'none'}>
      <line class="baseline" x2="100%" y1={yOf(0)} y2={yOf(0)} />
      {dashboard.steps.flatMap((step, index) =>
        measuresOf(dashboard).map((measure) => {
          const amount = Number(bySteps[index]?.[measure] ?? 0);
          const { up = 0, down = 0 } = reaches[index] ?? {};
          if (amount === 0) return null;
          const isIn = measure === 'takenIn';
          const size = Math.max(Math.abs(amount), height * LOWEST);
          const upperEnd = amount > 0 ? (isIn ? size : 0) : isIn ? size - down : up;
          const href = linkAmount({ ...props, period: step, measure, amount: String(amount) });
          const shapes = (
            <>
              <rect
                class={`${isIn ? 'takenIn' : 'wentOut'}${isPartial(dashboard, step) ? ' partial' : ''}`}
                x={xOf(index + (1 - COLUMN) / 2)}
                y={yOf(upperEnd)}
                width={xOf(COLUMN)}
                height={percent(size / height)}
              />
              <text
                class={index === (isIn ? highest : lowest) ? 'peak' : undefined}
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
  const { visit, dashboard, isReport } = props;
  if (!dashboard.custody) return null;
  const { bySteps, unit } = dashboard.custody;
  const { custody, measures, charts } = visit.words.dashboards;
  const shown = measuresOf(dashboard);
  const amounts = bySteps.map((step) => shown.map((measure) => ({ measure, amount: step[measure] ?? '0', unit })));
  const isTonnes = unit === 'KGM' && amounts.flat().some(({ amount }) => Math.abs(Number(amount)) >= 10_000);
  const format = formatAlike(visit, isReport ? [] : amounts.flat());
  const hasPartial = dashboard.steps.some(
    (step, index) => isPartial(dashboard, step) && amounts[index]?.some(({ amount }) => amount !== '0'),
  );
  const starts = listStarts(props);
  return (
    <div class="chart custody-chart">
      <p class="scale">{custody.scale({ unit: isTonnes ? 'TNE' : unit, step: dashboard.step })}</p>
      {starts.length > 0 && <StartKey starts={starts} />}
      <div class="plot" aria-hidden="true">
        {starts.length > 0 && <StartLabels starts={starts} />}
        <Columns {...props} bySteps={bySteps} perUnit={isTonnes ? 1000 : 1} />
      </div>
      <TimeAxis visit={visit} dashboard={dashboard} />
      <div class="under">
        <Legend
          of={[
            ['takenIn', measures.takenIn],
            ['wentOut', shown[1] === 'wentOut' && !isReport ? custody.wentToOutsidersNet : custody.wentToOutsiders],
            hasPartial && ['takenIn partial', custody.partial({ step: dashboard.step })],
          ]}
        />
        <AsTable visit={visit} id="custody-table">
          <thead>
            <tr>
              <th>{charts.when}</th>
              {shown.map((measure) => (
                <th class="n">{measure === 'wentOut' && isReport ? custody.wentOut : measures[measure]}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {dashboard.steps.map((step, index) => (
              <tr>
                <th scope="row">{formatPeriod(visit, step)}</th>
                {amounts[index]?.map((one) => (
                  <td class="n">
                    <Amount {...props} period={step} measure={one.measure} amount={one.amount} text={format(one)} />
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
