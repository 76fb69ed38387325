// Shows members the material that came in, went out or was refused at a gathering.
import type { CustodyTables } from '#custody';
import type { MaterialReport, MaterialTotal } from '#defence/gatherings';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';

const MAX_UNFOLDED = 4;

interface Props {
  readonly visit: Visit;
  readonly custody: CustodyTables;
  readonly site: string | null;
  readonly report: MaterialReport;
}

export function MaterialReportSection({ visit, custody, site, report }: Props) {
  const { material: words } = visit.words.gatherings;
  const renderTotalsTable = (title: string, totals: readonly MaterialTotal[]) => (
    <details open={totals.length <= MAX_UNFOLDED}>
      <summary>{title}</summary>
      {totals.length === 0 ? (
        <p class="soft">{words.nothing}</p>
      ) : (
        <table>
          <tbody>
            {totals.map(({ material, quantity }) => (
              <tr>
                <th scope="row">{custody.material.get(material)?.name ?? material}</th>
                <td class="n">{visit.formatQuantity(quantity)}</td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </details>
  );
  return (
    <Section title={words.title}>
      <p class="soft">
        {site === null ? words.everywhere : words.at({ site: custody.place.get(site)?.name ?? visit.name(site) })}
      </p>
      {renderTotalsTable(words.cameIn, report.cameIn)}
      {renderTotalsTable(words.wentOut, report.wentOut)}
      {renderTotalsTable(words.refused, report.refused)}
      {report.refusals > 0 && (
        <p class="foot">
          <a href={visit.to('/refused-requests')}>{words.refusals({ count: report.refusals })}</a>
        </p>
      )}
    </Section>
  );
}
