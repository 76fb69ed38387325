// The column-mapping step for a file of weighbridge tickets.
import type { ColumnReport, HiddenRows } from '#community';
import { CharsetPage } from '#web/pages/community/sheets/charset.page.tsx';
import { HiddenRowsPage } from '#web/pages/community/sheets/hidden-rows.page.tsx';
import { defined } from '#kernel';
import { ColumnsPage, SheetChoicePage } from '#web/pages/community/sheets/columns.page.tsx';
import { CarriedFields, type Step } from './step.tsx';

const withoutUnnamedAnswers = (answers: readonly string[] = []): string[] =>
  answers.filter((answer) => !answer.startsWith('='));

/**
 * Builds the props for the column-mapping step. Changing the columns changes the questions, so it drops the keeper's
 * answers about units, amounts, and lines without a material or source.
 */
function toColumnStepProps({
  visit,
  kept,
  options: { place, custodian, owner, charset, sheet, hidden, material, source },
}: Step) {
  const options = {
    place,
    ...defined({ custodian, owner, charset, sheet, hidden }),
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

export const TicketCharsetPage = (step: Step, last: string | undefined) =>
  CharsetPage(toColumnStepProps({ ...step, options: { ...step.options, charset: undefined } }), last);

export const TicketSheetPage = (step: Step, sheets: readonly string[]) =>
  SheetChoicePage({ ...toColumnStepProps(step), sheets });

export const TicketHiddenRowsPage = (step: Step, rows: HiddenRows) => HiddenRowsPage(toColumnStepProps(step), rows);

export const TicketColumnsPage = (step: Step, report: ColumnReport) =>
  ColumnsPage({ ...toColumnStepProps(step), report });
