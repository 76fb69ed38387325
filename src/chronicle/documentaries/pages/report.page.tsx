// A period's tonnage and decisions. The site and the download show the same page.
import type { DocumentaryRow } from '../index.ts';
import { MASSES, TOTALS, type Totals } from '../../stories/index.ts';
import { sortByName } from '#web/kit/order.ts';
import { formatExactFigure, formatTotalLabel } from '../../stories/pages/wording.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatDateWithYear, formatReportPeriod, type Report } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly report: Report;
  /** Turns a path on the service into the URL to link to. */
  readonly link: (path: string) => string;
}

function MaterialTotalsTable({ visit, totals }: { readonly visit: Visit; readonly totals: Totals }) {
  const rows = [...sortByName(totals.materials), { ...totals, name: visit.words.stories.totals.all }];
  return (
    <table class="report-table">
      <thead>
        <tr>
          <th scope="col">{visit.words.documentaries.report.material}</th>
          {MASSES.map((mass) => (
            <th scope="col" class="n">
              {formatTotalLabel(visit, mass, null)}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            <th scope="row">{row.name}</th>
            {MASSES.map((mass) => (
              <td class="n" data-label={formatTotalLabel(visit, mass, null)}>
                {formatExactFigure(visit, row[mass])}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function TonnageSummary({ visit, totals }: { readonly visit: Visit; readonly totals: Totals }) {
  const { noTonnage, byWeight } = visit.words.documentaries.report;
  const hasMaterials = totals.materials.length > 0;
  return (
    <>
      <dl class="totals">
        {TOTALS.map((total) => (
          <div>
            <dt>{formatTotalLabel(visit, total, null)}</dt>
            <dd class="figure">{formatExactFigure(visit, totals[total])}</dd>
          </div>
        ))}
      </dl>
      {hasMaterials && <MaterialTotalsTable visit={visit} totals={totals} />}
      <p class="quote small">{hasMaterials ? byWeight : noTonnage}</p>
    </>
  );
}

export function ReportPage({ visit, report, link }: Props) {
  const { report: words } = visit.words.documentaries;
  return (
    <div class="report">
      <h1>
        <b>{words.title}</b>
      </h1>
      <p class="big">{formatReportPeriod(visit, report.period)}</p>
      {!report.isOver && <p class="soft">{words.soFar({ day: formatDateWithYear(visit.say, visit.now) })}</p>}
      <Section class="lead" title={words.tonnage}>
        {report.totals ? (
          <TonnageSummary visit={visit} totals={report.totals} />
        ) : (
          <p>
            {words.withheld}{' '}
            {visit.viewer.member && <a href={`${link('/charter')}#publicity`}>{visit.words.media.seeRule}</a>}
          </p>
        )}
      </Section>
      <Section title={words.decisions}>
        {!report.votes && <p>{visit.words.decisions.arePrivate}</p>}
        {report.votes?.length === 0 && <p class="soft">{words.noVotes}</p>}
        <ul class="news">
          {report.votes?.map(({ proposal, at, title, result, fate }) => (
            <li>
              <span class="small">{formatDateWithYear(visit.say, at)}</span>
              <a href={link(`/proposals/${proposal}`)}>{title}</a>
              <p>
                {result} {fate}
              </p>
            </li>
          ))}
        </ul>
      </Section>
    </div>
  );
}

/** The report as shown on the site, below a link to its documentary. */
export function OnlineReportPage({
  visit,
  documentary,
  report,
}: Omit<Props, 'link'> & { readonly documentary: DocumentaryRow }) {
  return (
    <>
      <p class="when">
        <a href={visit.to(`/documentaries/${documentary.key}`)}>{documentary.title}</a>
      </p>
      <ReportPage visit={visit} report={report} link={(path) => visit.to(path)} />
    </>
  );
}
