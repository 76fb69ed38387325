// Where the period's material went, and the two figures that funders ask for.
import type { ComponentChildren } from 'preact';
import { Section } from '#web/kit/section.tsx';
import { sumIncoming, sumWasted, type CustodyShown, type MaterialShown, type ShownAmounts } from '../index.ts';
import { Amount, Linked, StackedBar, type ChartProps } from './chart-parts.tsx';
import { Co2eFactors, Co2eFigure, countsForCo2e } from './co2e.tsx';
import { Earlier } from './comparison.tsx';
import { dashboardPath } from './links.ts';
import { formatAlike, formatShare } from './wording.ts';
import { nameLosses } from '#custody/trade/pages/in-figures.tsx';
import type { Quantity } from '#kernel';

const OUTFLOWS = ['usedHere', 'passedOn', 'recovered', 'destroyed', 'lostOrStolen'] as const;

type Props = ChartProps & { readonly custody: CustodyShown; readonly shortfalls: readonly Quantity[] };

const MAX_UNWEIGHED = 5;

const hasMoved = (amounts: ShownAmounts): boolean =>
  Number(sumIncoming(amounts)) > 0 || OUTFLOWS.some((measure) => Number(amounts[measure]) !== 0);

const listOutflows = (custody: CustodyShown) =>
  OUTFLOWS.map((measure) => ({ measure, amount: custody[measure] ?? '0', unit: custody.unit })).filter(
    ({ amount }) => amount !== '0',
  );

/** A negative outflow is not in the bar, and is put in words of its own. */
function Outflows({ custody, ...props }: Props) {
  const { visit, dashboard } = props;
  const { outflow, measures } = visit.words.dashboards;
  const outflows = listOutflows(custody);
  const gone = outflows.filter(({ amount }) => Number(amount) > 0);
  const format = formatAlike(visit, outflows);
  const line = ({ measure, amount, unit }: (typeof outflows)[number]): ComponentChildren => {
    const name =
      measure === 'lostOrStolen'
        ? nameLosses(visit, props.shortfalls, { amount, unit }, measures[measure])
        : measures[measure];
    const isGain = Number(amount) < 0;
    return (
      <li>
        <span class={isGain ? undefined : measure}>
          {isGain ? outflow.gains[measure === 'usedHere' ? 'made' : 'found'] : name}
        </span>
        <Amount
          {...props}
          period={dashboard}
          measure={measure}
          amount={amount}
          text={format({ amount: amount.replace('-', ''), unit })}
        />
      </li>
    );
  };
  return (
    <div>
      {gone.length > 0 ? (
        <StackedBar parts={gone.map(({ measure, amount }) => ({ paint: measure, amount }))} />
      ) : (
        <p>{outflow.none}</p>
      )}
      {outflows.length > 0 && <ul class="outflows">{outflows.map(line)}</ul>}
      {gone.some(({ measure }) => measure === 'usedHere') && <p class="aside">{outflow.keptHere}</p>}
    </div>
  );
}

function Diverted({ custody, ...props }: Props) {
  const { visit, dashboard } = props;
  const { outflow } = visit.words.dashboards;
  const { diverted, unit } = custody;
  const incoming = { amount: sumIncoming(custody), unit };
  const wasted = { amount: sumWasted(custody), unit };
  if (!(Number(incoming.amount) > 0)) return null;
  const format = formatAlike(visit, [incoming, wasted]);
  const earlier = dashboard.comparison?.custody?.diverted ?? null;
  return (
    <div>
      <dt>{outflow.diverted}</dt>
      {diverted !== null && <dd class="figure">{formatShare(visit, diverted)}</dd>}
      <dd>
        <Earlier {...props} text={earlier === null ? undefined : formatShare(visit, earlier)} />
        {Number(wasted.amount) < 0
          ? outflow.gotBack
          : outflow[props.shortfalls.some((one) => one.unit === unit) ? 'wastedOrShort' : 'wasted']({
              wasted: format(wasted),
              incoming: format(incoming),
            })}{' '}
        {diverted === null && outflow.noShare} {custody.passedOn !== '0' && outflow.afterOutsiders}
      </dd>
    </div>
  );
}

/** The materials whose litres or pieces came or went. Each has figures of its own, on its dashboard. */
const listUnweighed = ({ materials, unit }: CustodyShown): MaterialShown[] =>
  materials.filter((one) => one.unit !== unit && hasMoved(one));

function Unweighed({ visit, dashboard, custody }: Props) {
  const unweighed = listUnweighed(custody);
  const { outflow, protocols } = visit.words.dashboards;
  if (unweighed.length === 0) return null;
  // A material that is also weighed has no other figures to go to.
  const linkOf = ({ material }: MaterialShown) =>
    custody.materials.some((one) => one.material === material && one.unit === custody.unit)
      ? undefined
      : visit.to(dashboardPath(visit, { material, from: dashboard.from, to: dashboard.to }));
  const more = unweighed.length - MAX_UNWEIGHED;
  return (
    <p class="aside">
      {outflow.unweighed}{' '}
      {unweighed
        .slice(0, MAX_UNWEIGHED)
        .map((one, index) => [index > 0 && ', ', <Linked to={linkOf(one)}>{one.name}</Linked>])}
      {more > 0 && `, ${protocols.andMore({ count: more })}`}
    </p>
  );
}

/** Nothing for visitors, or if nothing came in or went. */
export function WhereItWent(props: Props) {
  const { visit, custody } = props;
  const { co2e } = custody;
  const hasCo2e = custody.materials.some(countsForCo2e);
  if (!co2e || !custody.materials.some(hasMoved)) return null;
  return (
    <Section id="where-it-went" title={visit.words.dashboards.outflow.title}>
      <div class="chart outflow">
        <div class="sides">
          {hasMoved(custody) && <Outflows {...props} />}
          <dl>
            <Diverted {...props} />
            {hasCo2e && <Co2eFigure {...props} co2e={co2e} />}
          </dl>
        </div>
        <Unweighed {...props} />
        {hasCo2e && co2e.avoided !== null && <Co2eFactors {...props} />}
      </div>
    </Section>
  );
}
