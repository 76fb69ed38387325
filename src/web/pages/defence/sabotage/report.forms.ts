// The forms with which a report's author corrects it, or withdraws their words.
import { defined } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';
import { incidentsView } from '#defence/incidents';
import { CorrectSabotageReport, WithdrawSabotageStatement } from '#defence/sabotage/sabotage.commands.ts';
import { describeIncidentOfReport, reportSectionPath, requireReport } from './report.ts';

async function loadSubject(visit: Visit) {
  const { report } = await requireReport(visit);
  const { title } = describeIncidentOfReport(visit, await visit.read(incidentsView), report);
  return {
    title,
    href: await reportSectionPath(visit, report.key),
    report,
    isAuthor: report.reporter === visit.viewer.person,
  };
}

export const reportForms = [
  commandForm(CorrectSabotageReport, {
    path: 'sabotage/:sabotage/correction',
    subject: loadSubject,
    text: ({ defence: { correct, telling } }) => ({
      ...correct,
      fields: { statement: { label: telling.what, hint: telling.whatHint }, occurredAt: { label: telling.when } },
    }),
    saved: ({ report }) =>
      defined({ statement: report.statement ?? undefined, occurredAt: report.occurredAt ?? undefined }),
    skipsUnchanged: true,
    sample: () => ({ statement: '…' }),
  }),
  commandForm(WithdrawSabotageStatement, {
    path: 'sabotage/:sabotage/withdrawal',
    subject: loadSubject,
    text: ({ defence }, subject) =>
      subject?.isAuthor === false ? { ...defence.withdraw, consequence: defence.withdrawAsWitness } : defence.withdraw,
  }),
];
