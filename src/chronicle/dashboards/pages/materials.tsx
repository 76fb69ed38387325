// Each material's figures, who holds it and what protects it.
import type { GovernanceTables } from '#governance';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { findRuleLink } from '#web/kit/rules.ts';
import { HOLDERS, type CustodyShown, type MaterialShown } from '../index.ts';
import { Amount, Dots, FoldedTable, Legend, Spark, type ChartProps } from './chart-parts.tsx';
import { Equation } from './equation.tsx';
import { foldRow, MoreRows } from './long-list.tsx';
import { percent } from './time-axis.tsx';
import { formatAmount } from './wording.ts';

const MEASURES = ['takenIn', 'wentOut', 'inStock'] as const;

interface Props extends ChartProps {
  readonly custody: CustodyShown;
  /** Has the titles of protocols that came into force after the period. */
  readonly governance: GovernanceTables;
}

type RowProps = Props & { readonly of: MaterialShown };

function Holders({ visit, of: { holders, unit } }: RowProps) {
  const held = HOLDERS.flatMap((holder) =>
    holders && Number(holders[holder]) > 0 ? { holder, amount: holders[holder] } : [],
  );
  if (held.length === 0) return null;
  const sumFirst = (count: number): number => held.slice(0, count).reduce((sum, one) => sum + Number(one.amount), 0);
  const names = visit.words.dashboards.custody.holders;
  const told = held.map(({ holder, amount }) => `${names[holder]}: ${visit.formatQuantity({ amount, unit })}`);
  return (
    <svg class="held-by" role="img">
      <title>{told.join('. ')}</title>
      {held.map(({ holder }, index) => {
        const [from, to] = [sumFirst(index) / sumFirst(held.length), sumFirst(index + 1) / sumFirst(held.length)];
        return [
          <rect class={holder} x={percent(from)} width={percent(to - from)} height="100%" />,
          holder === 'members' && ['30%', '70%'].map((y) => <Dots from={from} to={to} y={y} />),
        ];
      })}
    </svg>
  );
}

/** The amounts that the bars stand for. */
function HeldAmounts({ visit, custody, holders }: Props & { readonly holders: readonly (typeof HOLDERS)[number][] }) {
  const words = visit.words.dashboards.custody;
  const held = custody.materials.filter((one) => holders.some((holder) => Number(one.holders?.[holder]) > 0));
  return (
    <FoldedTable id="holders" title={words.heldNow}>
      <thead>
        <tr>
          <th>{words.material}</th>
          {holders.map((holder) => (
            <th class="n">{words.holders[holder]}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {held.map(({ name, unit, holders: amounts }) => (
          <tr>
            <th scope="row">{name}</th>
            {holders.map((holder) => (
              <td class="n">{formatAmount(visit, { amount: amounts?.[holder] ?? '0', unit })}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </FoldedTable>
  );
}

function Protection({ visit, governance, of: { material, protectedBy } }: RowProps) {
  const rules = protectedBy.flatMap((key) => findRuleLink(governance, key) ?? []);
  if (rules.length > 0)
    return <>{rules.map(({ title, to }, index) => [index > 0 && ', ', <a href={visit.to(to)}>{title}</a>])}</>;
  const link = linkTo(`/proposals/new?rule=untouchable&materials=${encodeURIComponent(material)}`);
  const canPropose = visit.viewer.member && !visit.isPast;
  return (
    <span class="soft">
      <Phrase of={visit.words.dashboards.custody.unprotected({ link, canPropose })} />
    </span>
  );
}

export function Materials(props: Props) {
  const { visit, dashboard } = props;
  const { materials } = props.custody;
  const { custody, measures } = visit.words.dashboards;
  const holders = HOLDERS.filter((holder) => materials.some((one) => Number(one.holders?.[holder]) > 0));
  return (
    <div class="chart material-table">
      <table>
        <thead>
          <tr>
            <th>{custody.material}</th>
            {MEASURES.map((measure) => (
              <th class="n">{measures[measure]}</th>
            ))}
            <td class="over-time" />
            {holders.length > 0 && <th class="held">{custody.heldBy}</th>}
            <th class="protection">{custody.protectedBy}</th>
          </tr>
        </thead>
        <tbody>
          {materials.map((one, index) => (
            <tr class={foldRow(index, materials.length)}>
              <th scope="row">
                <a href={visit.to(`/materials/${one.material}`)}>{one.name}</a>
              </th>
              {MEASURES.map((measure) => (
                <td class="n">
                  <Amount {...props} period={dashboard} measure={measure} amount={one[measure]} of={one} />
                </td>
              ))}
              <td class="over-time">
                <Spark paint="takenIn" values={one.stockBySteps} />
              </td>
              {holders.length > 0 && (
                <td class="held">
                  <Holders {...props} of={one} />
                </td>
              )}
              <td class="protection" data-label={custody.protectedBy}>
                <Protection {...props} of={one} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      <div class="under">
        {holders.length > 0 && <Legend of={holders.map((holder) => [holder, custody.holders[holder]])} />}
        <MoreRows id="more-materials" count={materials.length} label={custody.more} />
        <Equation {...props} />
        {holders.length > 0 && <HeldAmounts {...props} holders={holders} />}
      </div>
    </div>
  );
}
