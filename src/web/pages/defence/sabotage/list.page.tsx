// The list of sabotage reports.
import type { Period } from '#kernel';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Headline } from '#web/kit/headline.tsx';
import { Badge, List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { describePeriod } from '#web/kit/period.ts';
import { Phrase } from '#web/kit/phrase.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
import { AboutList, givenFilters, PERIOD_FILTERS } from '../day-counts/period.tsx';
import type { SabotageRow } from '#defence/defence-log';
import type { IncidentState, IncidentTables } from '#defence/incidents';
import { describeIncidentOfReport } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly incidentTables: IncidentTables;
  readonly page: Page<SabotageRow>;
}

export const IncidentBadge = ({ visit, state }: { readonly visit: Visit; readonly state: IncidentState | undefined }) =>
  state ? <Badge tone={state === 'open' ? 'alarm' : undefined}>{visit.words.incidents.states[state]}</Badge> : null;

/**
 * One item for each incident.
 * @param isBrief quotes a report only until its incident is closed
 */
export function SabotageList({ visit, incidentTables, page, isBrief }: Props & { readonly isBrief?: boolean }) {
  const { defence, people } = visit.words;
  const described = page.rows.map((report) => ({ report, ...describeIncidentOfReport(visit, incidentTables, report) }));
  return (
    <List>
      {[...Map.groupBy(described, ({ incident }) => incident).values()].map((reports) => {
        const { report, title, state } = reports.reduce((shown, one) =>
          shown.report.state === 'confirmed' ? shown : one,
        );
        const isQuoted = !isBrief || state !== 'closed';
        const several = reports.length > 1 && defence.severalReports({ count: reports.length });
        const said = isQuoted && report.statement && people.said({ text: shortenToExcerpt(report.statement, 60) });
        const day = visit.say.day(report.occurredAt ?? report.reportedAt);
        const witnessed = defence.witnessed[report.state === 'confirmed' ? 'confirmed' : 'reported'];
        const words = report.isWithdrawn ? defence.withdrawn : said;
        return (
          <ListItem
            title={title}
            href={visit.to(`/sabotage/${report.key}`)}
            detail={[day, several, witnessed, words].filter(Boolean).join(' · ')}
          >
            <IncidentBadge visit={visit} state={state} />
          </ListItem>
        );
      })}
    </List>
  );
}

export function SabotageListPage(props: Props & { readonly period: Period | undefined; readonly count: number }) {
  const { visit, page, period, count } = props;
  const { defence } = visit.words;
  const actions = (
    <>
      {visit.viewer.member && !visit.isPast && <ButtonLink href="/sabotage/new">{defence.telling.title}</ButtonLink>}
      <More visit={visit}>
        {count > 0 && <SpreadsheetLink visit={visit} list="/sabotage" filters={PERIOD_FILTERS} />}
      </More>
    </>
  );
  const detail = (
    <AboutList visit={visit} filters={PERIOD_FILTERS}>
      {defence.sabotageList.about}
    </AboutList>
  );
  return (
    <>
      <Headline detail={detail} actions={actions}>
        <Phrase
          of={defence.sabotageList.counted({
            count,
            times: visit.say.number(count),
            when: describePeriod(visit, period),
          })}
        />
      </Headline>
      {count > 0 && (
        <section>
          <SabotageList {...props} />
          <Pager
            visit={visit}
            next={page.next}
            query={givenFilters(visit, PERIOD_FILTERS)}
            label={defence.older}
            class="foot"
          />
        </section>
      )}
    </>
  );
}
