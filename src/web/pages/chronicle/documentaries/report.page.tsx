// A period's tonnage and decisions. The site and the download show the same page.
import type { ComponentChildren } from 'preact';
import { readsCommunity, type Instant } from '#kernel';
import { LOCALES } from '#messages';
import { Headline } from '#web/kit/headline.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { PrintButton } from '#web/kit/print-button.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { CustodyChart, hasWeightMoved, ProtocolTimeline } from '../dashboards/charts.tsx';
import { Equation } from '../dashboards/equation.tsx';
import { describeCustody } from '../dashboards/headline.ts';
import { Method } from '../dashboards/method.tsx';
import { WhereItWent } from '../dashboards/outflow.tsx';
import { Tiles } from '../dashboards/tiles.tsx';
import type { DocumentaryRow } from '#chronicle/documentaries';
import type { Figures } from './figures.ts';
import { OlderReportFigures } from './older-figures.tsx';
import { formatReportDay, formatReportPeriod } from './period.ts';
import type { Report } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly report: Report;
  /** Turns a path on the service into the URL to link to. */
  readonly link: (path: string) => string;
  /** The site folds long lists. The download shows everything. */
  readonly isOnline?: boolean;
  /** What there is to say about the figures. It stands above them. */
  readonly notes?: ComponentChildren;
}

const MAX_UNFOLDED_VOTES = 8;

const formatMonth = ({ say }: Visit, at: Instant): string =>
  new Date(at).toLocaleDateString(LOCALES[say.language], { month: 'long', year: 'numeric', timeZone: say.timeZone });

/** The dashboard's own parts, so that a figure has the same name and value in both. */
function ReportFigures({ visit, figures, isOnline }: { visit: Visit; figures: Figures; isOnline: boolean }) {
  const { dashboard, shortfalls, isBefore2 } = figures;
  const { custody } = dashboard;
  const words = visit.words.dashboards;
  const links = isOnline && readsCommunity(visit.viewer);
  const shown = { visit: visit.linkingTo(figures.position), dashboard, shortfalls, isBefore2, links };
  return (
    <div class="period-dashboard">
      <Tiles {...shown} />
      {custody && <WhereItWent {...shown} custody={custody} />}
      {custody && custody.materials.length > 0 && (
        <Section title={words.custody.title}>
          {hasWeightMoved(shown) && <CustodyChart {...shown} />}
          <div class="chart">
            <Equation {...shown} custody={custody} open />
          </div>
        </Section>
      )}
      {dashboard.protocols.length > 0 && (
        <Section title={words.protocols.title}>
          <ProtocolTimeline {...shown} />
        </Section>
      )}
      <Method {...shown} open={!isOnline} />
    </div>
  );
}

function describeKnowledge(visit: Visit, { isOver, figures: { dashboard } }: Report): string {
  const { soFar, knownOn } = visit.words.documentaries.report;
  if (!isOver) return soFar({ day: visit.say.dayAndYear(visit.now) });
  return dashboard ? knownOn({ day: formatReportDay(visit, dashboard.today) }) : '';
}

export function ReportPage({ visit, report, link, isOnline = false, notes }: Props) {
  const { report: words } = visit.words.documentaries;
  const { votes = [], figures } = report;
  const isOlder = 'totals' in figures;
  return (
    <div class="report">
      <Headline
        detail={`${visit.community?.name}, ${formatReportPeriod(visit, report.period)}. ${describeKnowledge(visit, report)}`}
        actions={isOnline && <PrintButton text={visit.words.dashboards.page.print} />}
      >
        {isOlder ? words.title : <Phrase of={describeCustody(visit, figures.dashboard, true)} />}
      </Headline>
      {!visit.viewer.totalsArePublic && (
        <p>
          {words.withheld}{' '}
          {visit.viewer.member && <a href={`${link('/charter')}#publicity`}>{visit.words.media.seeRule}</a>}
        </p>
      )}
      {notes}
      {isOlder ? (
        <OlderReportFigures visit={visit} figures={figures} isOnline={isOnline} />
      ) : (
        <ReportFigures visit={visit} figures={figures} isOnline={isOnline} />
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
  notes,
}: Omit<Props, 'link'> & { readonly documentary: DocumentaryRow }) {
  return (
    <>
      <p class="when">
        <a href={visit.to(`/documentaries/${documentary.key}`)}>{documentary.title}</a>
      </p>
      {documentary.introduction !== null && (
        <UserText class="printed-introduction">{documentary.introduction}</UserText>
      )}
      <ReportPage visit={visit} report={report} link={(path) => visit.to(path)} isOnline notes={notes} />
    </>
  );
}
