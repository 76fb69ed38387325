// Lists members' reports of outsiders who tried to get material. Each is shown as that member's claim, not as fact.
import type { Period } from '#kernel';
import type { Page } from '#runtime';
import { AboutList, givenFilters, PERIOD_FILTERS } from '../day-counts/period.tsx';
import type { ReportedAttempt } from '#defence/siphoning';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { More } from '#web/kit/more.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { partySummaryPath, type SummaryNames } from './summary-names.ts';
import { Headline } from '#web/kit/headline.tsx';
import { describePeriod } from '#web/kit/period.ts';

interface Props {
  readonly visit: Visit;
  readonly names: SummaryNames;
  readonly page: Page<ReportedAttempt>;
}

/** @param party the party to preselect */
export function ReportAttemptButton({ visit, party }: { readonly visit: Visit; readonly party?: string | undefined }) {
  if (!visit.viewer.member || visit.isPast) return null;
  const query = party === undefined ? '' : `?${new URLSearchParams({ party }).toString()}`;
  return <ButtonLink href={`/reported-attempts/new${query}`}>{visit.words.siphoning.form.title}</ButtonLink>;
}

function ReportList({ visit, names, page, isBrief = false }: Props & { readonly isBrief?: boolean }) {
  const { words, say } = visit;
  const { reports, form, withdrawal } = words.siphoning;
  return (
    <ul class="news">
      {page.rows.map(({ key, party, material, channel, statement, reporter, occurredAt }) => (
        <li>
          {party === null ? (
            <b>{reports.unknown}</b>
          ) : (
            <a href={visit.to(partySummaryPath(party))}>{visit.name(party)}</a>
          )}
          <UserText>
            {statement === null
              ? words.response.erased
              : words.people.said({ text: isBrief ? shortenToExcerpt(statement) : statement })}
          </UserText>
          <span class="small">
            {[
              reports.by({ name: visit.name(reporter) }),
              form.fields.channel.options[channel],
              ...(material === null ? [] : [names.stuff(material)]),
            ].join(' · ')}
          </span>
          <span class="small">{say.dayAndTime(occurredAt)}</span>
          {reporter === visit.viewer.person && !visit.isPast && (
            <a class="small" href={`/reported-attempts/${key}/withdrawal`}>
              {withdrawal.title}
            </a>
          )}
        </li>
      ))}
    </ul>
  );
}

/** The latest attempts that members reported, if there are any. */
export function LatestReportedAttempts(props: Props) {
  const { visit, page } = props;
  const { reports } = visit.words.siphoning;
  if (page.rows.length === 0) return null;
  return (
    <Section id="reports" title={reports.title}>
      <p class="soft">{reports.about}</p>
      <ReportList {...props} isBrief />
      <a href={visit.to('/reported-attempts')}>{reports.all}</a>
    </Section>
  );
}

export function ReportedAttemptsPage(props: Props & { readonly period: Period | undefined; readonly count: number }) {
  const { visit, page, period, count } = props;
  const {
    siphoning: { reports },
    defence,
  } = visit.words;
  const actions = (
    <>
      <ReportAttemptButton visit={visit} />
      <More visit={visit}>
        {count > 0 && <SpreadsheetLink visit={visit} list="/reported-attempts" filters={PERIOD_FILTERS} />}
      </More>
    </>
  );
  const detail = (
    <AboutList visit={visit} filters={PERIOD_FILTERS}>
      {reports.about}
    </AboutList>
  );
  return (
    <>
      <Headline detail={detail} actions={actions}>
        <Phrase of={reports.counted({ count, times: visit.say.number(count), when: describePeriod(visit, period) })} />
      </Headline>
      {count > 0 && (
        <section>
          <ReportList {...props} />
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
