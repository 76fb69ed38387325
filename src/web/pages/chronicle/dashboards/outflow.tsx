// Where the period's material went, and the figures that funders ask for.
import type { VNode } from 'preact';
import type { MaterialMeasure } from '#custody';
import { isOnlyShortfall } from '#web/pages/custody/trade/in-figures.tsx';
import { isPositive, negated, subtractAmounts, type Quantity, addAmounts } from '#kernel';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { leavesOutUnits, showsLosses, sumInAllUnits, type CustodyShown } from '#chronicle/dashboards';
import { Amounts, Breakdown, type ChartProps } from './chart-parts.tsx';
import { Co2eFigure, showsCo2e } from './co2e.tsx';
import { Earlier } from './comparison.tsx';
import { formatAlike, formatShare } from './wording.ts';

type Props = ChartProps & {
  readonly custody: CustodyShown;
  readonly shortfalls: readonly Quantity[];
  readonly isBefore2?: boolean;
};

interface Line {
  readonly name: string;
  readonly amounts: readonly Quantity[];
  /** The class that it is drawn with. A gain has none, and is not in the bar. */
  readonly paint?: string;
  /** The list of entries that it opens. */
  readonly measure?: MaterialMeasure;
}

function listLines({ words }: Visit, custody: CustodyShown): Line[] {
  const { measures, outflow } = words.dashboards;
  const { unit, usedHere, inStock, stockAtStart } = custody;
  // Opening stock did not come in, so it went nowhere either.
  const held = addAmounts(stockAtStart, custody.openingStock ?? '0');
  const cameBack = sumInAllUnits(custody, 'cameBack');
  // What came back must not cancel a loss.
  const losses = cameBack.length > 0 ? (['lost', 'stolen'] as const) : (['lostOrStolen'] as const);
  const lines: Line[] = [
    { name: outflow.stocked, amounts: [{ amount: subtractAmounts(inStock, held), unit }], paint: 'takenIn' },
    ...(['usedHere', 'passedOn', 'recovered', 'destroyed', ...losses] as const).map((measure) => ({
      name: measures[measure],
      amounts: sumInAllUnits(custody, measure),
      paint: measure,
      measure,
    })),
    { name: measures.openingStock, amounts: sumInAllUnits(custody, 'openingStock'), measure: 'openingStock' },
    { name: measures.cameBack, amounts: cameBack, measure: 'stolen' },
    { name: outflow.made, amounts: [negated({ amount: usedHere ?? '0', unit })], measure: 'usedHere' },
  ];
  return lines
    .map((line) => ({ ...line, amounts: line.amounts.filter(isPositive) }))
    .filter(({ amounts }) => amounts.length > 0);
}

function Outflows({ custody, lines, shortfalls, ...props }: Props & { readonly lines: readonly Line[] }) {
  const { visit } = props;
  const format = formatAlike(
    visit,
    lines.flatMap(({ amounts }) => amounts),
  );
  const bar = lines.flatMap(({ paint, amounts }) =>
    amounts.flatMap(({ amount, unit }) => (paint && unit === custody.unit ? { paint, amount } : [])),
  );
  const { difference } = visit.words.custody.trade;
  const labelled = lines.map(({ name, amounts, measure, ...line }) => ({
    ...line,
    name: measure?.startsWith('lost') && isOnlyShortfall(shortfalls, amounts) ? difference : name,
    figure: measure ? <Amounts {...props} measure={measure} amounts={amounts} format={format} /> : amounts.map(format),
  }));
  return <Breakdown parts={bar} lines={labelled} />;
}

function Diverted({ custody, ...props }: Props) {
  const { visit, dashboard } = props;
  const { outflow, tiles } = visit.words.dashboards;
  const { diverted, divertedAmount, received, unit } = custody;
  if (diverted === null || divertedAmount === null) return null;
  const then = dashboard.comparison?.custody;
  const format = formatAlike(visit, [{ amount: divertedAmount, unit }]);
  const earlier =
    then && then.diverted !== null && then.divertedAmount !== null
      ? `${formatShare(visit, then.diverted)}, ${format({ amount: then.divertedAmount, unit })}`
      : undefined;
  const rest = subtractAmounts(divertedAmount, received);
  const weight = format({ amount: divertedAmount, unit });
  const ownWeight = format({ amount: Number(rest) > 0 ? rest : '0', unit });
  return (
    <div>
      <dt>{outflow.diverted}</dt>
      <dd class="figure">
        {formatShare(visit, diverted)}
        {leavesOutUnits(custody) && <small> {tiles.byWeight}</small>} <small class="unbroken">({weight})</small>
      </dd>
      {props.isBefore2 && ownWeight !== weight && <dd>{outflow.withoutReceived({ rest: ownWeight })}</dd>}
      {dashboard.comparison && (
        <dd>
          <Earlier {...props} text={earlier} />
        </dd>
      )}
    </div>
  );
}

/** Nothing for a reader who may not see the outflows, or if there is no figure. */
export function WhereItWent({ sales, ...props }: Props & { readonly sales?: VNode | undefined }) {
  const { visit, custody } = props;
  const lines = listLines(visit, custody);
  const hasFigures = custody.diverted !== null || sales !== undefined || showsCo2e(props);
  if (!showsLosses(custody) || (lines.length === 0 && !hasFigures)) return null;
  return (
    <Section id="where-it-went" title={visit.words.dashboards.outflow.title}>
      <div class="chart outflow">
        {lines.length > 0 && <Outflows {...props} lines={lines} />}
        {hasFigures && (
          <dl>
            <Diverted {...props} />
            {sales}
            {showsCo2e(props) && <Co2eFigure {...props} />}
          </dl>
        )}
      </div>
    </Section>
  );
}
