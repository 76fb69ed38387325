// The forms for reporting that an outsider tried to get material at the gate or by phone, and for withdrawing that
// report.
import { materialCustodyView } from '#custody';
import { defined } from '#kernel';
import { ReportAttempt, WithdrawAttemptReport } from '#defence/siphoning/report.commands.ts';
import { commandForm } from '#web/command-form/command-form.ts';
import { filterByName } from '#web/kit/members.ts';
import { sortByName } from '#web/kit/order.ts';
import { partySummaryPath } from './summary-names.ts';

const toOptions = (rows: Iterable<{ readonly key: string; readonly name: string }>, search: string | undefined) =>
  filterByName(
    sortByName(rows).map(({ key, name }) => ({ id: key, name })),
    search,
  );

export const reportForm = commandForm(ReportAttempt, {
  path: 'reported-attempts/new',
  subject: ({ words }) => ({ title: words.defence.attempts.title, href: '/refused-requests' }),
  text: (words) => words.siphoning.form,
  pickers: {
    // Expelled parties stay in the list, because they can still turn up at the gate.
    party: ({ people }, search) =>
      toOptions(
        [...people.party.scan()].filter(({ kind, standing }) => kind !== 'facility' && standing !== 'retired'),
        search,
      ),
    material: async (visit, search) => toOptions((await visit.read(materialCustodyView)).material.scan(), search),
  },
  initial: (_, { query }) => ({ channel: 'gate', ...defined({ party: query['party'] }) }) as const,
  sample: () => ({ channel: 'gate', statement: '…' }) as const,
  next: ({ party }) => (party === undefined ? '/reported-attempts' : `${partySummaryPath(party)}#reports`),
});

export const withdrawalForm = commandForm(WithdrawAttemptReport, {
  path: 'reported-attempts/:report/withdrawal',
  subject: ({ words }) => ({ title: words.siphoning.reports.title, href: '/reported-attempts' }),
  text: (words) => words.siphoning.withdrawal,
});
