import type { ComponentChildren } from 'preact';
import type { Sentence } from '#messages';
import type { Page } from '#runtime';
import { seesAllDecisions } from '#kernel';
import { maySeeAllParties, type ReportedAttempt } from '../../siphoning/index.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { TheftList, type TheftsPageProps } from '#custody/heaps/pages/thefts.page.tsx';
import { partySummaryPath } from '../../siphoning/pages/summary-names.ts';
import { LatestReportedAttempts } from '../../siphoning/pages/reports.page.tsx';
import { PartySummariesSection, type SummariesData } from '../../siphoning/pages/summaries.page.tsx';
import { Section } from '#web/kit/section.tsx';
import type { RefusedShown } from '#web/today/outside.ts';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { QuoteThisButton } from '#chronicle/stories/pages/quote-this.tsx';
import type { ReportEnding } from '../../sabotage/pages/report.ts';
import type { Visit } from '#web/visit.ts';

export interface ReportRow {
  readonly sabotage: string;
  readonly facility: string;
  readonly statement: string;
  readonly reportedAt: string;
  readonly ending: ReportEnding | undefined;
  readonly missing: number;
  /** Whether the viewer can corroborate this report. */
  readonly isMine: boolean;
}

export interface OverviewSeen {
  readonly headline: readonly Sentence[];
  readonly incidents: ComponentChildren;
  readonly summaries: SummariesData;
  readonly attempts: Page<ReportedAttempt>;
  readonly reports: readonly ReportRow[];
  readonly taken: TheftsPageProps;
  readonly refused: Page<RefusedShown>;
}

interface RefusedProps {
  readonly visit: Visit;
  readonly refused: Page<RefusedShown>;
  /** The id of the party that the list is filtered by. */
  readonly party?: string | undefined;
}

function SabotageReportList({ visit, reports }: { readonly visit: Visit; readonly reports: readonly ReportRow[] }) {
  const {
    words: { defence },
    say,
  } = visit;
  return (
    <Section title={defence.sabotage}>
      {reports.length === 0 && <p class="soft">{defence.noSabotage}</p>}
      {visit.viewer.member && !visit.isPast && (
        <div class="acts">
          <ButtonLink href="/sabotage/new">{defence.telling.link}</ButtonLink>
        </div>
      )}
      <ul class="news">
        {reports.map((one) => (
          <li class={one.isMine ? 'wait' : undefined}>
            <a href={visit.to(`/sabotage/${one.sabotage}`)}>{one.facility}</a>
            <span>{visit.words.people.said({ text: one.statement })}</span>
            <span class="small">
              {one.ending ? defence.endings[one.ending] : defence.missing({ count: one.missing })} ·{' '}
              {say.day(one.reportedAt)}
            </span>
          </li>
        ))}
      </ul>
      {reports.length > 0 && <SpreadsheetLink visit={visit} list="/sabotage" />}
    </Section>
  );
}

function RefusedRequestTable({ visit, refused, party }: RefusedProps) {
  const {
    words: { defence },
    say,
  } = visit;
  return (
    <>
      {refused.rows.length === 0 ? (
        <p class="soft">{defence.noneRefused}</p>
      ) : (
        <table class="log">
          <thead>
            <tr>
              <th scope="col">{defence.what}</th>
              <th scope="col">{defence.who}</th>
              <th scope="col">{defence.byRule}</th>
              <th scope="col" class="n">
                {defence.when}
              </th>
            </tr>
          </thead>
          <tbody>
            {refused.rows.map((row) => (
              <tr>
                <th scope="row">
                  <a href={visit.to(`/refused-requests/${row.attempt}`)}>
                    {row.material}, {visit.formatQuantity(row.quantity)}
                  </a>
                </th>
                <td>{visit.name(row.party)}</td>
                <td>{row.because ?? ''}</td>
                <td class="n">
                  {say.short(row.at)}, {say.time(row.at)}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
      <Pager visit={visit} next={refused.next} path="/defence" query={{ party }} class="foot" button />
      {refused.rows.length > 0 && <SpreadsheetLink visit={visit} list="/refused-requests" filters={['party']} />}
    </>
  );
}

/**
 * A page with only the table of refused requests. It is shown when the list is filtered by party, or paged beyond the
 * overview's latest rows.
 */
export function RefusedRequestsPage(props: RefusedProps) {
  const { visit, party, refused } = props;
  const { defence, frame, siphoning } = visit.words;
  return (
    <>
      <p class="when">
        <a href={visit.to('/defence')}>{frame.defence}</a>
      </p>
      <h1>
        <b>{party === undefined ? defence.refused : defence.refusedOf({ party: visit.name(party) })}</b>
      </h1>
      {party !== undefined && refused.rows.length > 0 && (
        <p class="foot">
          <a href={visit.to(partySummaryPath(party))}>{siphoning.fromParty}</a>
        </p>
      )}
      <section class="lead">
        <RefusedRequestTable {...props} />
      </section>
    </>
  );
}

/** Links to the other defence pages that the viewer may open. */
function DefenceLinks({ visit }: { readonly visit: Visit }) {
  const { alerts, callsForHelp, gatherings, guardians, network } = visit.words;
  const isInside = maySeeAllParties(visit.viewer);
  const ways = [
    ['/network', network.title, isInside],
    ['/network/gate', network.check.title, isInside],
    ['/calls-for-help', callsForHelp.title, isInside],
    ['/gatherings', gatherings.title, true],
    ['/barriers', guardians.barriers.title, true],
    ['/rallies', guardians.rallies.title, seesAllDecisions(visit.viewer)],
    ['/emergency-decisions', guardians.emergencies.title, seesAllDecisions(visit.viewer)],
    ['/alerts', alerts.undelivered.title, isInside],
  ] as const;
  return (
    <p class="foot defence-ways">
      {ways.map(([path, title, isOpen]) => isOpen && <a href={visit.to(path)}>{title}</a>)}
    </p>
  );
}

export function DefenceOverviewPage({ visit, seen }: { readonly visit: Visit; readonly seen: OverviewSeen }) {
  const { defence, custody } = visit.words;
  const { headline, incidents, summaries, attempts, reports, taken, refused } = seen;
  const isInside = maySeeAllParties(visit.viewer);
  return (
    <>
      <h1>
        {headline.map((sentence) => (
          <>
            <Phrase of={sentence} />{' '}
          </>
        ))}
      </h1>
      {incidents}
      <DefenceLinks visit={visit} />
      <div class="two">
        {(isInside || summaries.shown.length > 0) && <PartySummariesSection visit={visit} {...summaries} />}
        <div>
          {isInside && <LatestReportedAttempts visit={visit} names={summaries.names} page={attempts} />}
          {(visit.viewer.member || reports.length > 0) && <SabotageReportList visit={visit} reports={reports} />}
          {taken.page.rows.length > 0 && (
            <Section title={custody.heaps.thefts.title}>
              <TheftList {...taken} />
            </Section>
          )}
        </div>
      </div>
      <Section id="refused" title={defence.refused}>
        <RefusedRequestTable visit={visit} refused={refused} />
        <QuoteThisButton visit={visit} kind="total" subject="refusals" />
      </Section>
      {visit.viewer.member && (
        <p>
          <a href={visit.to('/denied-offers')}>{defence.deniedOffers}</a>
        </p>
      )}
    </>
  );
}
