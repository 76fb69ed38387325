// A period's tonnage and decisions. The site and the download show the same page.
import type { DocumentaryRow } from '../index.ts';
import { MASSES, TOTALS, type Masses, type Totals } from '../../stories/index.ts';
import { sortByName } from '#web/kit/order.ts';
import { formatExactFigure, formatRoundedFigure } from '../../stories/pages/wording.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { CustodyChart, hasWeightMoved, ProtocolTimeline } from '../../dashboards/pages/charts.tsx';
import { nameFigure, type ReportFigures } from './figures.ts';
import { formatReportDay, formatReportPeriod } from './period.ts';
import type { Report } from './report.ts';
import { Headline } from '#web/kit/headline.tsx';
import type { Instant, Quantity } from '#kernel';
import { LOCALES } from '#messages';
import { FiguresTable } from '#web/kit/figures-table.tsx';

interface Props {
  readonly visit: Visit;
  readonly report: Report;
  /** Turns a path on the service into the URL to link to. */
  readonly link: (path: string) => string;
  /** The site folds long lists. The download shows everything. */
  readonly isOnline?: boolean;
}

type TotalsProps = Pick<Props, 'visit' | 'isOnline'> & { readonly figures: ReportFigures; readonly totals: Totals };

const MAX_UNFOLDED_VOTES = 8;

const formatMonth = ({ say }: Visit, at: Instant): string =>
  new Date(at).toLocaleDateString(LOCALES[say.language], { month: 'long', year: 'numeric', timeZone: say.timeZone });

/** Rounded for reading. Pointing at it shows every digit. */
const Figure = ({ visit, of }: { readonly visit: Visit; readonly of: Quantity | number }) => (
  <span title={formatExactFigure(visit, of)}>{formatRoundedFigure(visit, of)}</span>
);

/** The download has every digit, because it may be printed or read without the site. */
function MaterialTotalsTable({ visit, figures, totals, isOnline }: TotalsProps) {
  const { material, allByWeight } = visit.words.documentaries.report;
  const { weighed = [], others = [] } = Object.groupBy(sortByName(totals.materials), ({ inStock }) =>
    inStock.unit === 'KGM' ? 'weighed' : 'others',
  );
  const sum: Masses & { readonly name: string } = { ...totals, name: allByWeight };
  const rows = [...weighed, ...(weighed.length > 0 ? [sum] : []), ...others];
  const masses = MASSES.map((mass) => ({
    heading: nameFigure(visit, figures, mass),
    of: (row: Masses) => (isOnline ? <Figure visit={visit} of={row[mass]} /> : formatExactFigure(visit, row[mass])),
  }));
  return <FiguresTable rows={rows} sum={sum} columns={[{ heading: material, of: ({ name }) => name }, ...masses]} />;
}

function TonnageSummary(props: TotalsProps) {
  const { visit, figures, totals, isOnline = false } = props;
  const { dashboard } = figures;
  const words = visit.words.documentaries.report;
  const hasMaterials = totals.materials.length > 0;
  return (
    <>
      <dl class="report-figures">
        {TOTALS.map((total) => (
          <div>
            <dt>{nameFigure(visit, figures, total)}</dt>
            <dd>
              <Figure visit={visit} of={totals[total]} />
            </dd>
          </div>
        ))}
      </dl>
      {dashboard && hasWeightMoved(dashboard) && (
        <CustodyChart visit={visit} dashboard={dashboard} links={false} isReport />
      )}
      {hasMaterials && (
        <details open={!isOnline}>
          <summary>{words.byMaterial}</summary>
          <MaterialTotalsTable {...props} />
        </details>
      )}
      <p class="quote small">
        {hasMaterials
          ? `${dashboard ? words.byDay : words.whenRecorded} ${words.byWeight} ${words.noBalance}`
          : words.noTonnage}
      </p>
    </>
  );
}

export function ReportPage({ visit, report, link, isOnline = false }: Props) {
  const { report: words } = visit.words.documentaries;
  const { votes = [], figures } = report;
  const { totals, dashboard } = figures;
  return (
    <div class="report">
      <Headline detail={formatReportPeriod(visit, report.period)}>{words.title}</Headline>
      {!report.isOver && <p class="soft">{words.soFar({ day: visit.say.dayAndYear(visit.now) })}</p>}
      {report.isOver && dashboard && (
        <p class="soft">{words.knownOn({ day: formatReportDay(visit, dashboard.today) })}</p>
      )}
      <Section class="lead" title={words.tonnage}>
        {totals ? (
          <TonnageSummary visit={visit} figures={figures} totals={totals} isOnline={isOnline} />
        ) : (
          <p>
            {words.withheld}{' '}
            {visit.viewer.member && <a href={`${link('/charter')}#publicity`}>{visit.words.media.seeRule}</a>}
          </p>
        )}
      </Section>
      {dashboard && dashboard.protocols.length > 0 && (
        <Section class="lead" title={visit.words.dashboards.protocols.title}>
          <ProtocolTimeline visit={visit} dashboard={dashboard} links={false} isReport />
        </Section>
      )}
      <Section title={words.decisions}>
        {!report.votes && <p>{visit.words.decisions.arePrivate}</p>}
        {report.votes?.length === 0 && <p class="soft">{words.noVotes}</p>}
        {[...Map.groupBy(votes, ({ at }) => formatMonth(visit, at))].map(([month, ofMonth]) => (
          <details open={!isOnline || votes.length <= MAX_UNFOLDED_VOTES}>
            <summary>{words.month({ month, count: ofMonth.length })}</summary>
            <ul class="news">
              {ofMonth.map(({ proposal, at, title, result, fate }) => (
                <li>
                  <span class="small">{visit.say.dayAndYear(at)}</span>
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
