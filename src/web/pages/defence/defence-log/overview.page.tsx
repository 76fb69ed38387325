// Defence's front page: the open incidents, who is after what, and the latest attempts and sabotage.
import type { Page } from '#runtime';
import type { VNode } from 'preact';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { IncidentTables } from '#defence/incidents';
import { IncidentBanners, type OpenIncidents } from '../incidents/open-incidents.tsx';
import { SabotageList } from '../sabotage/list.page.tsx';
import { maySeeAllParties } from '#defence/siphoning';
import { PartySummariesSection, type SummariesData } from '../siphoning/summaries.page.tsx';
import type { SabotageRow } from '#defence/defence-log';
import type { Line } from './lately.ts';
import { LineList } from './refusals.page.tsx';
import { ReportSomething } from './report-something.tsx';

interface Props {
  readonly visit: Visit;
  readonly incidents: OpenIncidents;
  readonly locked: VNode | undefined;
  /** For members: the recent attempts of every kind. */
  readonly kept: VNode | undefined;
  /** For a representative: how many of their requests were refused. */
  readonly refused: number;
  readonly summaries: SummariesData;
  readonly lately: readonly Line[];
  readonly reports: Page<SabotageRow>;
  readonly incidentTables: IncidentTables;
}

function ReportButtons({ visit }: Props) {
  return (
    <>
      <ButtonLink variant="danger" href="/alarm">
        {visit.words.incidents.raise}
      </ButtonLink>
      <ReportSomething visit={visit} />
      <More visit={visit} />
    </>
  );
}

function MembersHeadline(props: Props) {
  const { visit, incidents } = props;
  return (
    <Headline actions={visit.viewer.member && !visit.isPast && <ReportButtons {...props} />}>
      <Phrase of={visit.words.incidents.list.heading({ count: incidents.count })} />
    </Headline>
  );
}

function SabotageSection({ visit, reports, incidentTables }: Props) {
  const { defence, siphoning } = visit.words;
  return (
    <Section id="sabotage" title={defence.sabotage}>
      <SabotageList visit={visit} incidentTables={incidentTables} page={reports} isBrief />
      <p class="foot">
        <a href={visit.to('/sabotage')}>{siphoning.reports.all}</a>
      </p>
    </Section>
  );
}

export function DefenceOverviewPage(props: Props) {
  const { visit, incidents, refused, summaries, lately, reports } = props;
  const { defence } = visit.words;
  return (
    <>
      {maySeeAllParties(visit.viewer) ? (
        <MembersHeadline {...props} />
      ) : (
        <Headline>
          <Phrase of={defence.attempts.own({ count: refused, times: visit.say.number(refused) })} />
        </Headline>
      )}
      <IncidentBanners visit={visit} incidents={incidents} />
      {props.locked}
      {props.kept}
      {summaries.shown.length > 0 && <PartySummariesSection visit={visit} {...summaries} />}
      <div class="two flush">
        {lately.length > 0 && (
          <Section title={defence.lately}>
            <LineList visit={visit} lines={lately} />
          </Section>
        )}
        {(reports.rows.length > 0 || reports.next !== undefined) && <SabotageSection {...props} />}
      </div>
    </>
  );
}
