// How the figures are counted. All explanations are in this one fold, so that no figure needs a footnote.
import { isPositive, type Quantity } from '#kernel';
import { showsLosses, type CustodyShown } from '#chronicle/dashboards';
import type { ChartProps } from './chart-parts.tsx';
import { Co2eFactors, hasEstimate } from './co2e.tsx';
import { formatExactAmounts } from './wording.ts';

type Props = ChartProps & { readonly shortfalls: readonly Quantity[]; readonly isBefore2?: boolean };

function explainCustody({ visit, shortfalls, isBefore2 }: Props, custody: CustodyShown) {
  const { method } = visit.words.dashboards;
  const short = shortfalls.filter(isPositive);
  const losses = [
    method.keptHere,
    method.diverted,
    method.shares,
    method.usedHere,
    short.length > 0 && method.shortfalls({ amount: formatExactAmounts(visit, short) }),
  ];
  return [
    method.days,
    isBefore2 && method.returns,
    ...(showsLosses(custody) ? losses : [method.withheld]),
    hasEstimate(custody) && method.co2e,
  ];
}

function explainRefusals({ visit, dashboard: { protocols, keptFromOutsiders: kept } }: Props) {
  if (!kept || kept.count === 0) return [];
  const { method, defence, protocols: words } = visit.words.dashboards;
  const inRows = protocols.reduce((sum, one) => sum + (one.keptFromOutsiders?.count ?? 0), 0);
  return [
    method.kept,
    inRows > kept.count && words.overlap({ total: visit.say.number(kept.count) }),
    kept.parties?.some(({ siphonAttempts }) => siphonAttempts > 0) && defence.differs,
  ];
}

/** Explains only the figures that the reader is shown. It is printed too. */
export function Method({ open = false, ...props }: Props & { readonly open?: boolean }) {
  const { custody } = props.dashboard;
  const { method } = props.visit.words.dashboards;
  const hasMaterial = custody !== null && custody.materials.length > 0;
  const paragraphs = [...(hasMaterial ? explainCustody(props, custody) : []), ...explainRefusals(props)];
  if (paragraphs.length === 0) return null;
  return (
    <section class="method">
      <details id="method" open={open}>
        <summary>{method.title}</summary>
        {paragraphs.map((text) => text && <p>{text}</p>)}
        {custody && hasEstimate(custody) && (
          <div class="chart">
            <Co2eFactors {...props} custody={custody} />
          </div>
        )}
      </details>
    </section>
  );
}
