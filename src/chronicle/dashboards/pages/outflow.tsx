// Where the period's material went, and the two figures that funders ask for.
import type { MaterialMeasure } from '#custody';
import { nameLosses } from '#custody/trade/pages/in-figures.tsx';
import { isNegative, isPositive, type Quantity } from '#kernel';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { leavesOutUnits, showsLosses, sumInAllUnits, type CustodyShown } from '../index.ts';
import { Amounts, StackedBar, type ChartProps } from './chart-parts.tsx';
import { Co2eFigure, showsCo2e } from './co2e.tsx';
import { Earlier } from './comparison.tsx';
import { formatAlike, formatShare } from './wording.ts';

type Props = ChartProps & { readonly custody: CustodyShown; readonly shortfalls: readonly Quantity[] };

interface Line {
  readonly measure: MaterialMeasure;
  readonly name: string;
  /** Negative for a gain, which is not in the bar. */
  readonly amounts: readonly Quantity[];
}

function listLines({ words }: Visit, custody: CustodyShown): Line[] {
  const { measures, outflow } = words.dashboards;
  const cameBack = sumInAllUnits(custody, 'stolen').filter(isNegative);
  // What came back must not cancel a loss.
  const losses = cameBack.length > 0 ? (['lost', 'stolen'] as const) : (['lostOrStolen'] as const);
  const gone = (['usedHere', 'passedOn', 'recovered', 'destroyed', ...losses] as const).map((measure) => ({
    measure,
    name: measures[measure],
    amounts: sumInAllUnits(custody, measure).filter(isPositive),
  }));
  const made = [{ amount: custody.usedHere ?? '0', unit: custody.unit }].filter(isNegative);
  const gains: Line[] = [
    { measure: 'stolen', name: measures.cameBack, amounts: cameBack },
    { measure: 'usedHere', name: outflow.made, amounts: made },
  ];
  return [...gone, ...gains].filter(({ amounts }) => amounts.length > 0);
}

function Outflows({ custody, lines, shortfalls, ...props }: Props & { readonly lines: readonly Line[] }) {
  const { visit } = props;
  const format = formatAlike(
    visit,
    lines.flatMap(({ amounts }) => amounts),
  );
  const bar = lines.flatMap(({ measure, amounts }) =>
    amounts
      .filter((one) => one.unit === custody.unit && isPositive(one))
      .map(({ amount }) => ({ paint: measure, amount })),
  );
  return (
    <div>
      {bar.length > 0 && <StackedBar parts={bar} />}
      <ul class="outflows">
        {lines.map(({ measure, name, amounts }) => (
          <li>
            <span class={amounts.some(isPositive) ? measure : undefined}>
              {measure.startsWith('lost') ? nameLosses(visit, shortfalls, amounts, name) : name}
            </span>
            <span>
              <Amounts
                {...props}
                measure={measure}
                amounts={amounts}
                format={({ amount, unit }) => format({ amount: amount.replace('-', ''), unit })}
              />
            </span>
          </li>
        ))}
      </ul>
    </div>
  );
}

function Diverted({ custody, ...props }: Props) {
  const { visit, dashboard } = props;
  const { outflow, tiles } = visit.words.dashboards;
  if (custody.diverted === null) return null;
  const earlier = dashboard.comparison?.custody?.diverted ?? null;
  return (
    <div>
      <dt>{outflow.diverted}</dt>
      <dd class="figure">
        {formatShare(visit, custody.diverted)}
        {leavesOutUnits(custody) && <small> {tiles.byWeight}</small>}
      </dd>
      {dashboard.comparison && (
        <dd>
          <Earlier {...props} text={earlier === null ? undefined : formatShare(visit, earlier)} />
        </dd>
      )}
    </div>
  );
}

/** Nothing for a reader who may not see the outflows, or if there is no figure. */
export function WhereItWent(props: Props) {
  const { visit, custody } = props;
  const lines = listLines(visit, custody);
  const hasFigures = custody.diverted !== null || showsCo2e(props);
  if (!showsLosses(custody) || (lines.length === 0 && !hasFigures)) return null;
  return (
    <Section id="where-it-went" title={visit.words.dashboards.outflow.title}>
      <div class="chart outflow">
        {lines.length > 0 && <Outflows {...props} lines={lines} />}
        {hasFigures && (
          <dl>
            <Diverted {...props} />
            {showsCo2e(props) && <Co2eFigure {...props} />}
          </dl>
        )}
      </div>
    </Section>
  );
}
