// Each material's figures, who holds it and what protects it.
import { coversMaterial } from '#community';
import { listInForce, type ProtocolCourse } from '#governance';
import { isInPeriod, countDays, type Quantity } from '#kernel';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import {
  HOLDERS,
  overlaps,
  phaseCovers,
  isOver,
  listNotableReceived,
  isNotable,
  type CustodyShown,
  type MaterialShown,
  type ProtocolShown,
} from '#chronicle/dashboards';
import { Amount, findRange, FoldedTable, Legend, Spark, StackedBar, type ChartProps } from './chart-parts.tsx';
import { Equation } from './equation.tsx';
import { foldRow, MoreRows } from './long-list.tsx';
import { dayIn } from './time-axis.tsx';
import { formatAlike } from './wording.ts';

interface Props extends ChartProps {
  readonly custody: CustodyShown;
  /** The protocols that are being discussed or voted on, or have passed and are not in force yet. */
  readonly proposed: readonly ProtocolCourse[];
  readonly shortfalls?: readonly Quantity[];
}

const COLUMNS = ['takenIn', 'received', 'passedOn', 'inStock'] as const;

type RowProps = Props & { readonly of: MaterialShown };

function Holders({ visit, of: { holders, unit } }: RowProps) {
  const held = HOLDERS.flatMap((paint) =>
    holders && Number(holders[paint]) > 0 ? { paint, amount: holders[paint] } : [],
  );
  if (held.length === 0) return null;
  const names = visit.words.dashboards.custody.holders;
  const told = held.map(({ paint, amount }) => `${names[paint]}: ${visit.formatQuantity({ amount, unit })}`);
  return <StackedBar parts={held} title={told.join('. ')} />;
}

/** The amounts that the bars stand for. */
function HeldAmounts({ visit, custody, holders }: Props & { readonly holders: readonly (typeof HOLDERS)[number][] }) {
  const words = visit.words.dashboards.custody;
  const held = custody.materials.filter((one) => holders.some((holder) => Number(one.holders?.[holder]) > 0));
  const format = formatAlike(
    visit,
    held.flatMap(({ unit, holders: amounts }) => holders.map((holder) => ({ amount: amounts?.[holder] ?? '0', unit }))),
  );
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
              <td class="n">{format({ amount: amounts?.[holder] ?? '0', unit })}</td>
            ))}
          </tr>
        ))}
      </tbody>
    </FoldedTable>
  );
}

/** `from 14 April`, `until 3 May` or both, if it covered the material for only a part of a period that is over. */
function describeSpan({ visit: { words, say }, dashboard, of }: RowProps, protocol: ProtocolShown): string | undefined {
  if (!isOver(dashboard)) return undefined;
  const phases = listInForce(protocol).filter(
    (phase) => overlaps(phase, dashboard, dashboard.timeZone) && phaseCovers(protocol, phase, of.material),
  );
  const formatDay = countDays(dashboard) > 366 ? say.dayAndYear : say.short;
  const [from, until] = [phases[0]?.start, phases.at(-1)?.end].map((at) =>
    at && isInPeriod(dayIn(dashboard, at), dashboard) ? formatDay(at) : undefined,
  );
  return (from ?? until) && words.dashboards.custody.protectedFor({ from, until });
}

function Protection(props: RowProps) {
  const { visit, dashboard, proposed, of } = props;
  const rules = dashboard.protocols.filter(({ key }) => of.protectedBy.includes(key));
  const show = (rule: ProtocolShown, index: number) => {
    const span = describeSpan(props, rule);
    return [
      index > 0 && ', ',
      <a href={visit.to(`/${rule.kind}s/${rule.key}`)}>{rule.title}</a>,
      span && <span class="soft"> ({span})</span>,
    ];
  };
  if (rules.length > 0) return <>{rules.map(show)}</>;
  const link = linkTo(`/proposals/new?rule=untouchable&materials=${encodeURIComponent(of.material)}`);
  const canPropose = visit.viewer.member && !visit.isPast && !isOver(dashboard);
  const coming = canPropose && proposed.find((one) => coversMaterial(one, of.material));
  const { unprotected, notYet } = visit.words.dashboards.custody;
  return (
    <span class="soft">
      <Phrase
        of={coming ? notYet({ link: linkTo(`/proposals/${coming.proposal}`) }) : unprotected({ link, canPropose })}
      />
    </span>
  );
}

export function Materials(props: Props) {
  const { visit, dashboard } = props;
  const materials = props.custody.materials.filter((one) => COLUMNS.some((measure) => one[measure] !== '0'));
  const { custody, measures } = visit.words.dashboards;
  const holders = HOLDERS.filter((holder) => materials.some((one) => Number(one.holders?.[holder]) > 0));
  const hasReceived = listNotableReceived(props.custody).length > 0;
  const columns = COLUMNS.filter((measure) => hasReceived || measure !== 'received');
  const format = formatAlike(
    visit,
    materials.flatMap((one) => columns.map((measure) => ({ amount: one[measure], unit: one.unit }))),
  );
  const byUnit = Map.groupBy(materials, ({ unit }) => unit);
  const ranges = new Map([...byUnit].map(([unit, all]) => [unit, findRange(all.flatMap((one) => one.stockBySteps))]));
  const cell = (one: MaterialShown, measure: (typeof columns)[number]) => {
    const amount = one[measure];
    const { unit, lent } = one;
    return (
      <td class="n" data-label={measures[measure]}>
        <Amount
          {...props}
          period={dashboard}
          measure={measure}
          amount={amount}
          of={one}
          text={amount === '0' ? amount : format({ amount, unit })}
        />
        {measure === 'takenIn' && !hasReceived && isNotable(one.received, amount) && (
          <small>{custody.received({ amount: visit.formatQuantity({ amount: one.received, unit }) })}</small>
        )}
        {measure === 'inStock' && lent !== null && lent !== '0' && (
          <small>{custody.lent({ amount: format({ amount: lent, unit }) })}</small>
        )}
      </td>
    );
  };
  return (
    <div class="chart material-table" data-figures={columns.length}>
      <table>
        <thead>
          <tr>
            <th>{custody.material}</th>
            {columns.map((measure) => (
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
              {columns.map((measure) => cell(one, measure))}
              <td class="over-time">
                <Spark {...props} paint="inStock" values={one.stockBySteps} range={ranges.get(one.unit)} isStock />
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
