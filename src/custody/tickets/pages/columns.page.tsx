// The column-mapping step for a file of weighbridge tickets.
import type { ColumnReport } from '#community';
import { defined } from '#kernel';
import { ColumnsPage, SheetPage } from '#web/kit/columns.tsx';
import { CarriedFields, type Step } from './step.tsx';

const withoutUnnamedAnswers = (answers: readonly string[] = []): string[] =>
  answers.filter((answer) => !answer.startsWith('='));

/** Changing the columns changes the questions, so answers about units, amounts and unnamed lines are dropped. */
function toColumnStepProps({ visit, kept, options: { place, custodian, owner, sheet, material, source } }: Step) {
  const options = {
    place,
    ...defined({ custodian, owner, sheet }),
    material: withoutUnnamedAnswers(material),
    source: withoutUnnamedAnswers(source),
  };
  return {
    visit,
    words: visit.words.custody.tickets.columns,
    action: '/ticket-files/check',
    start: '/ticket-files',
    carried: <CarriedFields options={options} kept={kept} />,
  };
}

export const TicketSheetPage = (step: Step, sheets: readonly string[]) =>
  SheetPage({ ...toColumnStepProps(step), sheets });

export const TicketColumnsPage = (step: Step, report: ColumnReport) =>
  ColumnsPage({ ...toColumnStepProps(step), report });
