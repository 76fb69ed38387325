// Columns of what came in and what went out, with the days on which protocols came into force.
import { listRunsInForce } from '#governance';
import { countDays, isInPeriod, type Instant, type Period } from '#kernel';
import { findRuleLink, findVersionAt } from '#web/kit/rules.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { listNotableReceived, type Masses, type ProtocolShown } from '#chronicle/dashboards';
import { Amount, AsTable, Legend, linkAmount, type ChartProps } from './chart-parts.tsx';
import { countAxisSteps, dayIn, formatPeriod, isPartial, percent, placeOf, TimeAxis } from './time-axis.tsx';
import { formatAlike, withMinus } from './wording.ts';

/** Each start needs a line of text above the columns. */
const MAX_STARTS = 2;
const MAX_SPANS = 4;
const MAX_TITLE_LENGTH = 40;
/** The part of a step that its column fills. */
const COLUMN = 0.68;
/** Even the smallest amount must be visible. */
const LOWEST = 0.012;

type Drawn = 'takenIn' | 'received' | 'passedOn' | 'wentOut';

const isIncoming = (measure: Drawn): boolean => measure === 'takenIn' || measure === 'received';

function listMeasures({ dashboard: { custody }, isOlderReport }: ChartProps): readonly Drawn[] {
  if (isOlderReport) return ['takenIn', 'wentOut'];
  const hasReceived = custody && listNotableReceived(custody).some(({ unit }) => unit === custody.unit);
  return hasReceived ? ['takenIn', 'received', 'passedOn'] : ['takenIn', 'passedOn'];
}

/** Whether the chart has any column to draw. */
export const hasWeightMoved = (props: ChartProps): boolean =>
  listMeasures(props).some((one) => props.dashboard.custody?.bySteps.some((step) => step[one] !== '0'));

/** A step's columns: what came in is stacked above the baseline, and what went out hangs below it. */
function stackColumns(step: Masses, measures: readonly Drawn[]) {
  const drawn = measures.filter((measure) => step[measure] !== '0');
  const isUp = (measure: Drawn) => isIncoming(measure) === Number(step[measure]) > 0;
  const stack = (some: readonly Drawn[]) => {
    const parts = some.map((measure) => ({ measure, amount: step[measure], size: Math.abs(Number(step[measure])) }));
    return { parts, reach: parts.reduce((sum, { size }) => sum + size, 0) };
  };
  return { up: stack(drawn.filter(isUp)), down: stack(drawn.filter((measure) => !isUp(measure))) };
}

/** The latest spans in force of a protocol, of those that began in the period. Each has the title that it began with. */
function listSpans({ visit: { words, say, governance }, dashboard }: ChartProps, protocol: ProtocolShown) {
  const formatDay = countDays(dashboard) > 366 ? say.dayAndYear : say.dayAndMonth;
  const isShown = (at?: Instant | null): at is Instant => Boolean(at && isInPeriod(dayIn(dashboard, at), dashboard));
  return listRunsInForce(protocol)
    .map((run) => [run[0]?.start, run.at(-1)?.end] as const)
    .flatMap(([start, end]) => {
      if (!isShown(start)) return [];
      const then = governance && findRuleLink(governance, protocol.key, findVersionAt(governance, protocol.key, start));
      const title = shortenToExcerpt(then?.title ?? protocol.title, MAX_TITLE_LENGTH);
      const label = words.dashboards.custody.start({
        title,
        day: formatDay(start),
        until: isShown(end) ? formatDay(end) : undefined,
      });
      const [x = 0, endX] = [start, end].filter(isShown).map((at) => placeOf(dashboard, dayIn(dashboard, at)));
      return { label, x, endX };
    })
    .slice(-MAX_SPANS);
}

/** The protocols on material that came into force in the period. If there are many, those that lasted and refused most. */
function listStarts(props: ChartProps) {
  const starts = props.dashboard.protocols.flatMap((protocol) => {
    const spans = protocol.kind === 'protocol' && protocol.materials.length > 0 ? listSpans(props, protocol) : [];
    const refusals = (props.isOlderReport ? protocol.refusals : protocol.keptFromOutsiders?.count) ?? 0;
    return spans.length > 0 ? { spans, refusals, lasts: spans.at(-1)?.endX === undefined } : [];
  });
  const refusing = starts.filter(({ refusals }) => refusals > 0).toSorted((a, b) => b.refusals - a.refusals);
  const lasting = refusing.filter(({ lasts }) => lasts);
  // A label runs towards the middle, so the outermost comes first and passes above the others' lines.
  return ([lasting, refusing].find((some) => some.length > 0) ?? starts)
    .slice(0, MAX_STARTS)
    .flatMap(({ spans }) => spans)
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
      {starts.map(({ x, endX }, row) => [
        <line x1={percent(x)} x2={percent(x)} y1={`${row * 1.4 + 0.2}em`} y2="100%" />,
        endX !== undefined && <line x1={percent(endX)} x2={percent(endX)} y1={`${row * 1.4 + 1.3}em`} y2="100%" />,
      ])}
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
  const measures = listMeasures(props);
  const stacks = bySteps.map((step) => stackColumns(step, measures));
  const farthest = (side: 'up' | 'down'): number => Math.max(...stacks.map((one) => one[side].reach));
  const top = farthest('up');
  const height = farthest('up') + farthest('down');
  const yOf = (amount: number): string => percent(height === 0 ? 1 : (top - amount) / height);
  const length = countAxisSteps(dashboard);
  const xOf = (steps: number): string => percent(steps / length);
  const label = (amount: number): string =>
    withMinus(visit.say.decimal(Number((amount / perUnit).toFixed(2)) || amount / perUnit, 2));
  function drawSide(step: Period, index: number, side: 'up' | 'down') {
    const { parts = [], reach = 0 } = stacks[index]?.[side] ?? {};
    let end = 0;
    const shapes = parts.map(({ measure, amount, size }) => {
      const start = end;
      const drawn = Math.max(size, height * LOWEST);
      end += drawn;
      const href = linkAmount({ ...props, period: step, measure, amount });
      const shape = (
        <rect
          class={`${measure}${isPartial(dashboard, step) ? ' partial' : ''}`}
          x={xOf(index + (1 - COLUMN) / 2)}
          y={yOf(side === 'up' ? end : -start)}
          width={xOf(COLUMN)}
          height={percent(drawn / height)}
        />
      );
      // The table has the same links, for keyboards and screen readers.
      return href === undefined ? (
        shape
      ) : (
        <a href={href} tabindex={-1}>
          {shape}
        </a>
      );
    });
    // The figure for what came in stands above, and that for what went out below, even if it is negative.
    const amounts = measures
      .filter((measure) => isIncoming(measure) === (side === 'up'))
      .map((measure) => Number(bySteps[index]?.[measure]))
      .filter((amount) => amount !== 0);
    // The farthest figures are shown even where the others have no room, to give the scale.
    const isPeak = index === stacks.findIndex((one) => one[side].reach === farthest(side));
    const figure = amounts.length > 0 && (
      <text
        class={isPeak ? 'peak' : undefined}
        x={xOf(index + 0.5)}
        y={yOf(side === 'up' ? reach : -reach)}
        dy={side === 'up' ? '-.45em' : '1.3em'}
      >
        {label(amounts.reduce((sum, amount) => sum + amount))}
      </text>
    );
    return [shapes, figure];
  }
  return (
    <svg class="columns-plot" data-room={[6, 14, 31].find((most) => length <= most) ?? 'none'}>
      <line class="baseline" x2="100%" y1={yOf(0)} y2={yOf(0)} />
      {dashboard.steps.map((step, index) => [drawSide(step, index, 'up'), drawSide(step, index, 'down')])}
    </svg>
  );
}

/** Draws nothing for a reader who may not see the totals. */
export function CustodyChart(props: ChartProps) {
  const { visit, dashboard, isOlderReport } = props;
  if (!dashboard.custody) return null;
  const { bySteps, unit } = dashboard.custody;
  const { custody, measures, charts } = visit.words.dashboards;
  const shown = listMeasures(props);
  const amounts = bySteps.map((step) => shown.map((measure) => ({ measure, amount: step[measure], unit })));
  const isTonnes = unit === 'KGM' && amounts.flat().some(({ amount }) => Math.abs(Number(amount)) >= 10_000);
  const format = formatAlike(visit, isOlderReport ? [] : amounts.flat());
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
            ...shown.map((measure) => [measure, measures[measure]] as const),
            hasPartial && ['takenIn partial', custody.partial({ step: dashboard.step })],
          ]}
        />
        <AsTable visit={visit} id="custody-table">
          <thead>
            <tr>
              <th>{charts.when}</th>
              {shown.map((measure) => (
                <th class="n">{measures[measure]}</th>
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
