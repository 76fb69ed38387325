// The meetings' spreadsheet. Its workbook has a second sheet, with a row for each line of the minutes.
import {
  composePaper,
  findVisibleProposal,
  lineAsText,
  titleOfItem,
  titleOfPassage,
  type AgendaItem,
  type CountedMinutes,
} from '#governance';
import { voiceOf } from '#governance/sessions/pages/minutes/lines.tsx';
import type { Column, Columns, Row } from './columns.ts';
import type { ListSheets } from './list.ts';
import type { Table } from './workbook.ts';

const minutesOf = ({ lookups }: Columns, { key }: Row): CountedMinutes | undefined => lookups.minutes.get(String(key));

/** Once a meeting has minutes, a proposal has the title that it had there. */
function agendaColumn(make: Columns): Column {
  const { visit, lookups } = make;
  const presentTitleOf = (item: AgendaItem) =>
    'words' in item ? item.words : (findVisibleProposal(lookups.governance, visit.viewer, item.proposal)?.title ?? []);
  return make.text('agenda', (row) => {
    const minutes = minutesOf(make, row);
    const listed = minutes?.text.items.filter(({ isTakenOff }) => !isTakenOff);
    const titles = minutes && listed?.map((item) => titleOfItem(voiceOf(visit), minutes, item).title);
    return (titles ?? (row['agenda'] as readonly AgendaItem[]).flatMap(presentTitleOf)).join('; ');
  });
}

const sessionColumns = (make: Columns): Column[] => [
  make.date('beginsAt'),
  make.text('title'),
  make.choice('kind', make.visit.words.sessions.kind),
  make.text('location', ({ place }) => place),
  make.choice('state', make.visit.words.spreadsheets.sessions),
  make.date('closedAt', (row) => minutesOf(make, row)?.text.closed?.by && row['closedAt']),
  make.number('present', (row) => minutesOf(make, row)?.present.length ?? row['present']),
  make.name('convenedBy'),
  agendaColumn(make),
];

function minutesTables({ visit, lookups, date, text }: Columns): Table[] {
  const voice = voiceOf(visit);
  const rows = [...lookups.minutes.values()].flatMap((minutes) => {
    const { beginsAt, title } = minutes.text;
    return composePaper(voice, minutes).parts.flatMap(({ heading, passages }) =>
      passages.flatMap((passage) =>
        passage.lines.map((line) => ({
          beginsAt,
          title,
          part: heading,
          item: titleOfPassage(passage),
          line: lineAsText(line),
        })),
      ),
    );
  });
  const columns = [date('beginsAt'), text('title'), text('part'), text('item'), text('line')];
  return rows.length === 0 ? [] : [{ title: visit.words.sessions.minutes.title, columns, rows }];
}

export const MEETING_LISTS: ListSheets = {
  '/sessions': {
    title: 'sessions',
    needsMinutes: true,
    columns: sessionColumns,
    nested: (make) => [agendaColumn(make)],
    moreTables: minutesTables,
  },
};
