// The table of who is after what, on Defence's front page.
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { maySeeAllParties, PATTERN_KINDS, type Group, type Summary } from '#defence/siphoning';
import { partySummaryPath } from './summary-names.ts';

/** `trend` has the refusals of each of the last twelve months, oldest first. */
export type SummaryWithTrend = Summary & { readonly trend: readonly number[] };

export interface SummariesData {
  readonly shown: readonly SummaryWithTrend[];
  /** The parties that did not fit in the table. They are listed as links only. */
  readonly others: readonly Group[];
}

const BAR = 7;
const GAP = 2;
const HEIGHT = 30;

export function MonthlyRefusalsChart({ visit, months }: { readonly visit: Visit; readonly months: readonly number[] }) {
  const most = Math.max(...months);
  const label = visit.words.siphoning.chart({ figures: months.map((n) => visit.say.number(n)).join('; ') });
  return (
    <svg class="trend" width={months.length * (BAR + GAP) - GAP} height={HEIGHT} role="img" aria-label={label}>
      {months.map((n, month) => {
        const height = n === 0 ? 1 : Math.max(3, Math.round((n / most) * HEIGHT));
        const look = n === 0 ? 'f-line' : 'f-dulse';
        return <rect x={month * (BAR + GAP)} y={HEIGHT - height} width={BAR} height={height} class={look} />;
      })}
    </svg>
  );
}

function SummaryRow({ visit, summary }: { readonly visit: Visit; readonly summary: SummaryWithTrend }) {
  const { say, words } = visit;
  const { siphoning } = words;
  const { party, affiliates, materials, patterns, refused, trend } = summary;
  const page = visit.to(partySummaryPath(party));
  const wanted = materials[0]?.material ?? '';
  const gravest = PATTERN_KINDS.findLast((kind) => patterns.some((pattern) => pattern.kind === kind));
  // The list of attempts shows one party at a time. A group's page links to each of them.
  const entries = affiliates.length > 0 ? `${page}#materials` : visit.to(`/refused-requests?party=${party}`);
  return (
    <tr>
      <th scope="row">
        <a href={page}>{visit.name(party)}</a>
        {affiliates.length > 0 && (
          <small>{siphoning.togetherWith({ affiliates: say.list(affiliates.map((one) => visit.name(one))) })}</small>
        )}
      </th>
      <td>{visit.materialName(wanted) ?? wanted}</td>
      <td>
        <MonthlyRefusalsChart visit={visit} months={trend} />
      </td>
      <td class="n" data-label={siphoning.refused}>
        <a href={entries}>{say.number(refused)}</a>
      </td>
      {maySeeAllParties(visit.viewer) && (
        <td>{gravest && <a href={`${page}#patterns`}>{siphoning.patterns.kinds[gravest]}</a>}</td>
      )}
    </tr>
  );
}

export function PartySummariesSection({ visit, shown, others }: SummariesData & { readonly visit: Visit }) {
  const { siphoning } = visit.words;
  const isInside = maySeeAllParties(visit.viewer);
  return (
    <Section title={isInside ? siphoning.title : siphoning.ownTitle}>
      <table class="after-what">
        <thead>
          <tr>
            <th scope="col">{siphoning.who}</th>
            <th scope="col">{siphoning.mostlyAfter}</th>
            <th scope="col">{siphoning.byMonth}</th>
            <th scope="col" class="n">
              {siphoning.refused}
            </th>
            {isInside && <th scope="col">{siphoning.patterns.title}</th>}
          </tr>
        </thead>
        <tbody>
          {shown.map((summary) => (
            <SummaryRow visit={visit} summary={summary} />
          ))}
        </tbody>
      </table>
      {others.length > 0 && (
        <details>
          <summary>{siphoning.others({ count: others.length })}</summary>
          <p class="foot">
            {others.map(([party]) => (
              <a href={visit.to(partySummaryPath(party))}>{visit.name(party)}</a>
            ))}
          </p>
        </details>
      )}
    </Section>
  );
}
