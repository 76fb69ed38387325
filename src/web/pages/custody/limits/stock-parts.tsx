// What reports add to the reader's tasks and to a lot's page.
import { coversMaterial } from '#community';
import { accountsView, outstandingReportsOf, listDueReports, isRepresented } from '#custody';
import { protocolStatusView } from '#governance';
import { notFound } from '#http';
import { isUuid, maySee } from '#kernel';
import { isolate } from '#messages';
import { commandForm } from '#web/command-form/command-form.ts';
import { clauseInWords } from '#web/kit/clause.ts';
import { Section } from '#web/kit/section.tsx';
import { FileReport } from '#custody/limits/report.commands.ts';
import type { StockParts } from '../lots/custody-pages.ts';
import { isKeeper } from '../recorded-handovers/handover-options.ts';
import { partiesForReaderTasks } from '../lots/handled-parties.ts';
import { clauseOfDuty, filingPath, mayFileReport, MAX_DUTIES, protocolTitleOfDuty } from './duties.ts';
import { DueReports } from './reports.page.tsx';

export const reportForm = commandForm(FileReport, {
  path: 'reports/due/:party/:protocol/:clause',
  async subject(visit) {
    const { party = '', protocol = '', clause = '' } = visit.params;
    if (!isUuid(party) || !maySee(visit.viewer, ['community', { party }])) return notFound('party', party);
    const duty = { party, protocol, clause };
    const governance = await visit.read(protocolStatusView);
    const asks = clauseOfDuty(governance, duty);
    return {
      title: `${isolate(visit.name(party))}: ${protocolTitleOfDuty(governance, duty)}`,
      href: `/reports?party=${party}`,
      details: asks && <p class="quote">{clauseInWords(visit, asks)}</p>,
    };
  },
  text: (words) => words.custody.reports.form,
  sample: () => ({ statement: '-' }),
});

export const reportsParts: StockParts = {
  /** Keepers are also reminded of reports that are due from parties without an account. */
  async tasks(visit) {
    const tables = await visit.read(accountsView);
    const own = partiesForReaderTasks(visit).flatMap((party) => outstandingReportsOf(tables, party, MAX_DUTIES));
    const passedOn = (isKeeper(visit) ? listDueReports(tables, visit.viewer, MAX_DUTIES) : []).filter(
      ({ key, party }) =>
        !own.some((one) => one.key === key) && mayFileReport(visit, party) && !isRepresented(visit, party),
    );
    const { reports: words } = visit.words.custody;
    return [...own, ...passedOn].map((duty) => ({
      kind: 'reports',
      urgency: 'normal',
      title: visit.words.today.waits.reports.title({
        party: duty.party === visit.viewer.person ? undefined : visit.name(duty.party),
      }),
      href: filingPath(duty),
      action: words.form.title,
      deadline: duty.due,
    }));
  },

  async onLot(visit, { custodian, material, amount }) {
    if (amount === '0' || !maySee(visit.viewer, ['community', { party: custodian }])) return {};
    const tables = await visit.read(accountsView);
    const governance = await visit.read(protocolStatusView);
    const duties = outstandingReportsOf(tables, custodian, MAX_DUTIES).filter((duty) => {
      const clause = clauseOfDuty(governance, duty);
      return clause !== undefined && coversMaterial(clause, material);
    });
    if (duties.length === 0) return {};
    return {
      section: (
        <Section title={visit.words.custody.reports.dueTitle}>
          <DueReports visit={visit} governance={governance} duties={duties} />
        </Section>
      ),
    };
  },
};
