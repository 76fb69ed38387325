// Where the period's material went, and the two figures that funders ask for.
import type { ComponentChildren } from 'preact';
import { Section } from '#web/kit/section.tsx';
import { sumIncoming, sumWasted, type CustodyShown } from '../index.ts';
import { Amount, StackedBar, type ChartProps } from './chart-parts.tsx';
import { Co2eFactors, Co2eFigure } from './co2e.tsx';
import { Earlier } from './comparison.tsx';
import { formatAlike, formatAmount, formatShare } from './wording.ts';

const OUTFLOWS = ['usedHere', 'passedOn', 'recovered', 'destroyed', 'lostOrStolen'] as const;

type Props = ChartProps & { readonly custody: CustodyShown };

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
    const isGain = Number(amount) < 0;
    return (
      <li>
        <span class={isGain ? undefined : measure}>
          {isGain ? outflow.gains[measure === 'usedHere' ? 'made' : 'found'] : measures[measure]}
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
      {custody.keptHere !== null && gone.length > 0 && <p class="aside">{outflow.keptHere}</p>}
    </div>
  );
}

function Diverted({ custody, ...props }: Props) {
  const { visit, dashboard } = props;
  const { outflow } = visit.words.dashboards;
  const { diverted, unit } = custody;
  const incoming = sumIncoming(custody);
  if (!(Number(incoming) > 0)) return null;
  const earlier = dashboard.comparison?.custody?.diverted ?? null;
  return (
    <div>
      <dt>{outflow.diverted}</dt>
      {diverted !== null && <dd class="figure">{formatShare(visit, diverted)}</dd>}
      <dd>
        <Earlier {...props} text={earlier === null ? undefined : formatShare(visit, earlier)} />
        {diverted === null
          ? outflow.noShare({ isGain: Number(sumWasted(custody)) < 0 })
          : outflow.divertedOf({ amount: formatAmount(visit, { amount: incoming, unit }) })}{' '}
        {custody.passedOn !== '0' && outflow.afterOutsiders}
      </dd>
    </div>
  );
}

/** Nothing for visitors, or if nothing came in or went. */
export function WhereItWent(props: Props) {
  const { visit, custody } = props;
  const { co2e } = custody;
  const hasMoved = Number(sumIncoming(custody)) > 0 || listOutflows(custody).length > 0;
  const hasCo2e = custody.materials.some((one) => Number(sumIncoming(one)) > 0);
  if (!co2e || !(hasMoved || hasCo2e)) return null;
  return (
    <Section id="where-it-went" title={visit.words.dashboards.outflow.title}>
      <div class="chart outflow">
        <div class="sides">
          {hasMoved && <Outflows {...props} />}
          <dl>
            <Diverted {...props} />
            {hasCo2e && <Co2eFigure {...props} co2e={co2e} />}
          </dl>
        </div>
        {hasCo2e && co2e.avoided !== null && <Co2eFactors {...props} />}
      </div>
    </Section>
  );
}
