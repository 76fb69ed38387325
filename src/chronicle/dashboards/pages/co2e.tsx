// The estimate of CO₂e avoided: the figure, what it leaves out, and the factors that it rests on.
import { formatExactNumber, formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { sumIncoming, type Co2e, type CustodyShown, type MaterialShown } from '../index.ts';
import { FoldedTable, type ChartProps } from './chart-parts.tsx';
import { Earlier } from './comparison.tsx';
import { formatAlike, formatShare, withMinus } from './wording.ts';

/** Whether a material has a part in the estimate, or would have with a factor. */
export const countsForCo2e = (material: MaterialShown): boolean =>
  Number(sumIncoming(material)) > 0 || Number(material.co2e?.avoided) < 0;

const inKilograms = (amount: string) => ({ amount, unit: 'KGM' as const });

/** `35% of the mass and 200 litres`. Undefined if everything has a factor. */
export function describeMissingFactors(visit: Visit, { withoutFactor, shareWithoutFactor }: Co2e): string | undefined {
  const parts = withoutFactor.map((quantity) =>
    quantity.unit === 'KGM' && shareWithoutFactor !== null
      ? visit.words.dashboards.co2e.ofMass({ share: formatShare(visit, shareWithoutFactor) })
      : visit.formatQuantity(quantity),
  );
  return parts.length > 0 ? visit.say.list(parts) : undefined;
}

export function Co2eFigure({ co2e, ...props }: ChartProps & { readonly co2e: Co2e }) {
  const { visit, dashboard } = props;
  const words = visit.words.dashboards.co2e;
  const enter = visit.actsAs('steward') && (
    <a class="no-print" href="/carbon-factors">
      {words.enter}
    </a>
  );
  if (co2e.avoided === null)
    return (
      <div class="no-print">
        <dt>{words.title}</dt>
        <dd>
          {words.noFactors} {enter}
        </dd>
      </div>
    );
  const earlier = dashboard.comparison?.custody?.co2e;
  const [missing, missingEarlier] = [
    describeMissingFactors(visit, co2e),
    earlier && describeMissingFactors(visit, earlier),
  ];
  const hasOlderWaste = dashboard.custody?.materials.some((one) => Number(one.co2e?.avoided) < 0);
  const format = formatAlike(visit, [co2e.avoided, earlier?.avoided ?? '0'].map(inKilograms));
  return (
    <div>
      <dt>{words.title}</dt>
      <dd class="figure">{format(inKilograms(co2e.avoided))}</dd>
      <dd>
        <Earlier {...props} text={earlier?.avoided ? format(inKilograms(earlier.avoided)) : undefined} />
        {words.estimate} {hasOlderWaste && words.olderWaste} {missing && <b>{words.missing({ what: missing })}</b>}{' '}
        {earlier?.avoided && missingEarlier && words.missingEarlier({ what: missingEarlier })} {missing && enter}
      </dd>
    </div>
  );
}

export function Co2eFactors({ visit, custody }: ChartProps & { readonly custody: CustodyShown }) {
  const { co2e: words, custody: headings } = visit.words.dashboards;
  const rows = custody.materials.flatMap((one) =>
    one.co2e && countsForCo2e(one) ? { name: one.name, unit: one.unit, ...one.co2e } : [],
  );
  return (
    <FoldedTable id="co2e" title={words.table}>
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
        {rows.map(({ name, unit, counted, factor, avoided, source }) => (
          <tr>
            <th scope="row">{name}</th>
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
    </FoldedTable>
  );
}
