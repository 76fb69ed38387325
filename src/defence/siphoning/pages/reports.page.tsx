// Lists members' reports of outsiders who tried to get material. Each is shown as that member's claim, not as fact.
import type { Page } from '#runtime';
import type { Channel, ReportedAttempt } from '../index.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { partySummaryPath, type SummaryNames } from './summary-names.ts';

interface Props {
  readonly visit: Visit;
  readonly names: SummaryNames;
  readonly page: Page<ReportedAttempt>;
  /** The party to preselect in a new report. */
  readonly party?: string;
}

export function ReportAttemptButton({ visit, party }: Omit<Props, 'names' | 'page'>) {
  if (!visit.viewer.member || visit.isPast) return null;
  return (
    <div class="acts">
      <ButtonLink href={`/reported-attempts/new${party === undefined ? '' : `?party=${party}`}`}>
        {visit.words.siphoning.form.title}
      </ButtonLink>
    </div>
  );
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
              ? words.disputes.erased
              : words.people.said({ text: isBrief ? shortenToExcerpt(statement) : statement })}
          </UserText>
          <span class="small">
            {[
              reports.by({ name: visit.name(reporter) }),
              form.fields.channel.options[channel as Channel],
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

/** The latest attempts that members reported. Shown on the defence page and on a party's page. */
export function LatestReportedAttempts(props: Props) {
  const { visit, page, party } = props;
  const { reports } = visit.words.siphoning;
  return (
    <Section id="reports" title={reports.title}>
      <p class="soft">{reports.about}</p>
      {party !== undefined && <ReportAttemptButton {...props} />}
      {page.rows.length === 0 && <p>{reports.none}</p>}
      <ReportList {...props} isBrief={party === undefined} />
      {page.rows.length > 0 && <a href={visit.to('/reported-attempts')}>{reports.all}</a>}
    </Section>
  );
}

export function ReportedAttemptsPage(props: Props) {
  const { visit, page } = props;
  const { frame, siphoning } = visit.words;
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to('/defence')}>{frame.defence}</a>
      </p>
      <h1>
        <b>{siphoning.reports.title}</b>
      </h1>
      <p>{siphoning.reports.about}</p>
      <ReportAttemptButton {...props} />
      <section class="lead">
        {page.rows.length === 0 && <p class="soft">{siphoning.reports.none}</p>}
        <ReportList {...props} />
        <Pager visit={visit} next={page.next} path="/reported-attempts" inline button />
      </section>
    </div>
  );
}
