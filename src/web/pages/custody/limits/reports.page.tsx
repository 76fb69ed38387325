// Reports that are due, and those that were filed.
import { accountsView, outstandingReportsOf, listFiledReports, type DutyRow, type ReportRow } from '#custody';
import { protocolStatusView, type GovernanceTables } from '#governance';
import { maySee } from '#kernel';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { findRuleLink } from '#web/kit/rules.ts';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';
import { LedgerPager } from '../ledger/links.tsx';
import { filingPath, mayFileReport, MAX_DUTIES, protocolTitleOfDuty } from './duties.ts';

interface ReportsPageProps {
  readonly visit: Visit;
  readonly governance: GovernanceTables;
}

export function DueReports({ visit, governance, duties }: ReportsPageProps & { readonly duties: readonly DutyRow[] }) {
  const { reports: words } = visit.words.custody;
  return (
    <ul class="news">
      {duties.map((duty) => (
        <li>
          <b>{words.owes({ party: visit.name(duty.party), rule: protocolTitleOfDuty(governance, duty) })}</b>
          <span class={duty.missed ? 'wait' : undefined}>
            {(duty.missed ? words.overdue : words.due)({ when: visit.formatDeadline(duty.due) })}
          </span>
          {mayFileReport(visit, duty.party) ? (
            <p class="acts">
              <ButtonLink href={filingPath(duty)}>{words.form.title}</ButtonLink>
            </p>
          ) : (
            !visit.isPast && <span>{words.whoFiles}</span>
          )}
        </li>
      ))}
    </ul>
  );
}

function FiledReports({ visit, governance, rows }: ReportsPageProps & { readonly rows: readonly ReportRow[] }) {
  const { reports: words } = visit.words.custody;
  return (
    <ul class="news">
      {rows.map((row) => (
        <li>
          <b>
            {visit.name(row.party)}: {findRuleLink(governance, row.protocol, row.since)?.title ?? row.protocol}
          </b>
          <span>
            {words.filedBy({ who: visit.name(row.by), when: visit.say.dayAndTime(row.at), isLate: row.late })}
          </span>
          <UserText>{row.statement}</UserText>
        </li>
      ))}
    </ul>
  );
}

export function ReportsPage({
  duties,
  filed,
  ...seen
}: ReportsPageProps & { readonly duties: readonly DutyRow[]; readonly filed: Page<ReportRow> }) {
  const { visit } = seen;
  const { reports: words } = visit.words.custody;
  return (
    <>
      <Headline detail={words.lead}>
        <Phrase of={words.heading({ count: duties.length })} />
      </Headline>
      <div class="halves">
        {duties.length > 0 && (
          <Section title={words.dueTitle}>
            <DueReports {...seen} duties={duties} />
          </Section>
        )}
        {(filed.rows.length > 0 || filed.next !== undefined) && (
          <Section title={words.filedTitle}>
            <FiledReports {...seen} rows={filed.rows} />
            <LedgerPager visit={visit} page={filed} />
          </Section>
        )}
      </div>
    </>
  );
}

/**
 * The reports section of a party's page. Undefined if the party has none due or filed, or the reader may not see them.
 */
export async function renderPartyReports(visit: Visit, party: string) {
  if (!maySee(visit.viewer, ['community', { party }])) return undefined;
  const tables = await visit.read(accountsView);
  const governance = await visit.read(protocolStatusView);
  const duties = outstandingReportsOf(tables, party, MAX_DUTIES);
  const hasFiled = listFiledReports(tables, visit.viewer, { party, limit: 1 }).rows.length > 0;
  const { reports: words } = visit.words.custody;
  return duties.length === 0 && !hasFiled ? undefined : (
    <Section title={words.title}>
      <DueReports visit={visit} governance={governance} duties={duties} />
      {hasFiled && (
        <p>
          <a href={visit.to(`/reports?party=${party}`)}>{words.read}</a>
        </p>
      )}
    </Section>
  );
}
