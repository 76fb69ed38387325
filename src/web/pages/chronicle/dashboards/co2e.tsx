// The estimate of CO₂e avoided: the figure, what it leaves out, and the factors that it rests on.
import { formatExactNumber, formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { inKilograms, sumIncoming, type Co2e, type CustodyShown, type MaterialShown } from '#chronicle/dashboards';
import { WideTable, type ChartProps } from './chart-parts.tsx';
import { Earlier } from './comparison.tsx';
import { formatPeriod } from './time-axis.tsx';
import { formatAlike, formatShare, withMinus } from './wording.ts';

/** Whether a material has a part in the estimate, or would have with a factor. */
const countsForCo2e = (material: MaterialShown): boolean =>
  Number(sumIncoming(material)) > 0 || Number(material.co2e?.avoided) < 0;

type Props = ChartProps & { readonly custody: CustodyShown };

export const hasEstimate = ({ co2e, materials }: CustodyShown): boolean =>
  typeof co2e?.avoided === 'string' && materials.some(countsForCo2e);

const mayEnterFactors = ({ visit, links = true }: ChartProps): boolean => links && visit.actsAs('steward');

/** Without an estimate, only those who can enter factors are shown its place. */
export const showsCo2e = (props: Props): boolean =>
  hasEstimate(props.custody) || (mayEnterFactors(props) && props.custody.materials.some(countsForCo2e));

/** `35% of the mass and 200 litres`. Undefined if everything has a factor. */
export function describeMissingFactors(visit: Visit, { withoutFactor, shareWithoutFactor }: Co2e): string | undefined {
  const parts = withoutFactor.map((quantity) =>
    quantity.unit === 'KGM' && shareWithoutFactor !== null
      ? visit.words.dashboards.co2e.ofMass({ share: formatShare(visit, shareWithoutFactor) })
      : visit.formatQuantity(quantity),
  );
  return parts.length > 0 ? visit.say.list(parts) : undefined;
}

export function Co2eFigure({ custody: { co2e }, ...props }: Props) {
  const { visit, dashboard } = props;
  const words = visit.words.dashboards.co2e;
  const enter = mayEnterFactors(props) && (
    <a class="no-print" href="/carbon-factors">
      {words.enter}
    </a>
  );
  if (!co2e || co2e.avoided === null)
    return (
      <div class="no-print">
        <dt>{words.title}</dt>
        <dd>{enter}</dd>
      </div>
    );
  const earlier = dashboard.comparison?.custody?.co2e;
  const missing = describeMissingFactors(visit, co2e);
  const missingEarlier = earlier && describeMissingFactors(visit, earlier);
  const format = formatAlike(visit, [co2e.avoided, earlier?.avoided ?? '0'].map(inKilograms));
  return (
    <div>
      <dt>{words.title}</dt>
      <dd class="figure">{format(inKilograms(co2e.avoided))}</dd>
      <dd>
        <Earlier {...props} text={earlier?.avoided ? format(inKilograms(earlier.avoided)) : undefined} />
        {missing && words.missing({ what: missing })}{' '}
        {earlier?.avoided && missingEarlier && words.missingEarlier({ what: missingEarlier })} {enter}
      </dd>
    </div>
  );
}

/** A material has a row for each factor that held in the period. */
export function Co2eFactors({ visit, custody }: Props) {
  const { co2e: words, custody: headings } = visit.words.dashboards;
  const rows = custody.materials.filter(countsForCo2e).flatMap(({ name, unit, co2e }) => {
    const parts = co2e?.parts ?? [];
    return parts.map((part) => ({ ...part, name, unit, days: parts.length > 1 && formatPeriod(visit, part) }));
  });
  return (
    <div class="folded-table" id="co2e">
      <WideTable title={words.table}>
        <thead>
          <tr>
            <th>{headings.material}</th>
            <th class="n">{words.counted}</th>
            <th class="n">{words.factor}</th>
            <th class="n">{words.avoided}</th>
            <th>{words.source}</th>
          </tr>
        </thead>
        <tbody>
          {rows.map(({ name, days, unit, counted, factor, avoided, source }) => (
            <tr>
              <th scope="row">
                {name} {days && <small>{days}</small>}
              </th>
              <td class="n" data-label={words.counted}>
                {withMinus(formatExactQuantity(visit, { amount: counted, unit }))}
              </td>
              <td class="n" data-label={words.factor}>
                {factor === null ? words.noFactor : formatExactNumber(visit, factor)}
              </td>
              <td class="n" data-label={words.avoided} data-zero={avoided === null ? '' : undefined}>
                {avoided !== null && withMinus(visit.say.decimal(avoided))}
              </td>
              <td class="source" data-label={words.source} data-zero={source === null ? '' : undefined}>
                {source}
              </td>
            </tr>
          ))}
        </tbody>
      </WideTable>
    </div>
  );
}
