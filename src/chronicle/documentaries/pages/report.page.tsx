// A period's tonnage and decisions. The site and the download show the same page.
import type { DocumentaryRow } from '../index.ts';
import { MASSES, TOTALS, type Totals } from '../../stories/index.ts';
import { sortByName } from '#web/kit/order.ts';
import { formatExactFigure, formatRoundedFigure, formatTotalLabel } from '../../stories/pages/wording.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatDateWithYear, formatReportPeriod, type Report } from './report.ts';
import { Headline } from '#web/kit/headline.tsx';
import type { Instant } from '#kernel';
import { LOCALES } from '#messages';

interface Props {
  readonly visit: Visit;
  readonly report: Report;
  /** Turns a path on the service into the URL to link to. */
  readonly link: (path: string) => string;
  /** The site rounds figures and folds long lists. The download shows everything, with exact figures. */
  readonly isOnline?: boolean;
}

type TotalsProps = Pick<Props, 'visit' | 'isOnline'> & { readonly totals: Totals };

const MOST_UNFOLDED_VOTES = 8;

const formatMonth = ({ say }: Visit, at: Instant): string =>
  new Date(at).toLocaleDateString(LOCALES[say.language], { month: 'long', year: 'numeric', timeZone: say.timeZone });

function MaterialTotalsTable({ visit, totals, isOnline = false }: TotalsProps) {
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
                {(isOnline ? formatRoundedFigure : formatExactFigure)(visit, row[mass])}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function TonnageSummary({ visit, totals, isOnline = false }: TotalsProps) {
  const { noTonnage, byWeight, byMaterial } = visit.words.documentaries.report;
  const hasMaterials = totals.materials.length > 0;
  return (
    <>
      <dl class="totals">
        {TOTALS.map((total) => (
          <div>
            <dt>{formatTotalLabel(visit, total, null)}</dt>
            <dd class="figure">{(isOnline ? formatRoundedFigure : formatExactFigure)(visit, totals[total])}</dd>
          </div>
        ))}
      </dl>
      {hasMaterials && (
        <details open={!isOnline}>
          <summary>{byMaterial}</summary>
          <MaterialTotalsTable visit={visit} totals={totals} isOnline={isOnline} />
        </details>
      )}
      <p class="quote small">{hasMaterials ? byWeight : noTonnage}</p>
    </>
  );
}

export function ReportPage({ visit, report, link, isOnline = false }: Props) {
  const { report: words } = visit.words.documentaries;
  const { votes = [] } = report;
  return (
    <div class="report">
      <Headline detail={formatReportPeriod(visit, report.period)}>{words.title}</Headline>
      {!report.isOver && <p class="soft">{words.soFar({ day: formatDateWithYear(visit.say, visit.now) })}</p>}
      <Section class="lead" title={words.tonnage}>
        {report.totals ? (
          <TonnageSummary visit={visit} totals={report.totals} isOnline={isOnline} />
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
        {[...Map.groupBy(votes, ({ at }) => formatMonth(visit, at))].map(([month, ofMonth]) => (
          <details open={!isOnline || votes.length <= MOST_UNFOLDED_VOTES}>
            <summary>{words.month({ month, count: ofMonth.length })}</summary>
            <ul class="news">
              {ofMonth.map(({ proposal, at, title, result, fate }) => (
                <li>
                  <span class="small">{formatDateWithYear(visit.say, at)}</span>
                  <a href={link(`/proposals/${proposal}`)}>{title}</a>
                  <p>
                    {result} {fate}
                  </p>
                </li>
              ))}
            </ul>
          </details>
        ))}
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
      <ReportPage visit={visit} report={report} link={(path) => visit.to(path)} isOnline />
    </>
  );
}
