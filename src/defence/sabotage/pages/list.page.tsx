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
import { AboutList, givenFilters, PERIOD_FILTERS } from '../../day-counts/pages/period.tsx';
import type { SabotageRow, WithDecryptedStatement } from '../../defence-log/index.ts';
import { findReportEnding, sabotageSiteName } from './report.ts';

interface Props {
  readonly visit: Visit;
  readonly page: Page<WithDecryptedStatement<SabotageRow>>;
}

export function SabotageList({ visit, page }: Props) {
  const { defence, people } = visit.words;
  return (
    <List>
      {page.rows.map((report) => {
        const state = findReportEnding(report) ?? 'open';
        const said = report.statement && people.said({ text: shortenToExcerpt(report.statement, 60) });
        return (
          <ListItem
            title={sabotageSiteName(visit, report)}
            href={visit.to(`/sabotage/${report.key}`)}
            detail={[visit.say.day(report.occurredAt ?? report.reportedAt), said].filter(Boolean).join(': ')}
          >
            <Badge tone={state === 'open' ? 'alarm' : undefined}>{defence.states[state]}</Badge>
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
          <SabotageList visit={visit} page={page} />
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
