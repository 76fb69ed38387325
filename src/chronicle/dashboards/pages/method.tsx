// How the figures are counted. All explanations are in this one fold, so that no figure needs a footnote.
import { showsLosses } from '../index.ts';
import type { ChartProps } from './chart-parts.tsx';
import { Co2eFactors, hasEstimate } from './co2e.tsx';

/** Explains only the figures that the reader is shown. It is printed too. */
export function Method({ open = false, ...props }: ChartProps & { readonly open?: boolean }) {
  const { custody, protocols } = props.dashboard;
  const { method } = props.visit.words.dashboards;
  if (!custody || custody.materials.length === 0) return null;
  const paragraphs = [
    method.days,
    method.returns,
    ...(showsLosses(custody) ? [method.keptHere, method.diverted, method.shares, method.usedHere] : [method.withheld]),
    ...(protocols.length > 0 ? [method.kept] : []),
    ...(hasEstimate(custody) ? [method.co2e] : []),
  ];
  return (
    <section class="method">
      <details id="method" open={open}>
        <summary>{method.title}</summary>
        {paragraphs.map((text) => (
          <p>{text}</p>
        ))}
        {hasEstimate(custody) && (
          <div class="chart">
            <Co2eFactors {...props} custody={custody} />
          </div>
        )}
      </details>
    </section>
  );
}
