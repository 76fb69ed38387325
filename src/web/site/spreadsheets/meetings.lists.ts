// The spreadsheets of meetings and agreements. The meetings' workbook has a second sheet, with a row for each line of the minutes.
import {
  composePaper,
  lineAsText,
  listAgendaTitles,
  titleOfPassage,
  type AgreementShown,
  type CountedMinutes,
} from '#governance';
import { describeOrigin } from '#web/pages/governance/sessions/minutes/agreed.tsx';
import { voiceOf } from '#web/pages/governance/sessions/minutes/lines.tsx';
import type { PagedRows } from '#http';
import type { Column, Columns, Row } from './columns.ts';
import type { ListSheets } from './list.ts';
import { sortRowsByName } from './order.ts';
import type { Table } from './workbook.ts';

const minutesOf = ({ lookups }: Columns, { key }: Row): CountedMinutes | undefined => lookups.minutes.get(String(key));

const agendaColumn = ({ text, visit, lookups: { sessions, governance } }: Columns): Column =>
  text('agenda', ({ key }) =>
    listAgendaTitles(sessions, governance, visit.viewer, String(key)).filter(Boolean).join('; '),
  );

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

/** Whether an agreement was changed later, is objected to, or has an approval that falls short. */
const remarksColumn = ({ text, visit, lookups: { sessions } }: Columns): Column =>
  text('remarks', (row) => describeOrigin(visit, sessions, row as Row & AgreementShown).join('; '));

/** Those to come, soonest first, and then the others, latest first. */
async function sortMeetings(pages: PagedRows): Promise<Row[]> {
  const byDate = await sortRowsByName(pages, ({ beginsAt }) => beginsAt);
  const isAhead = ({ state }: Row): boolean => state === 'convened' || state === 'open';
  return [...byDate.filter(isAhead), ...byDate.filter((row) => !isAhead(row)).toReversed()];
}

export const MEETING_LISTS: ListSheets = {
  '/sessions': {
    title: 'sessions',
    needsMinutes: true,
    columns: sessionColumns,
    nested: (make) => [agendaColumn(make)],
    order: (_, pages) => sortMeetings(pages),
    moreTables: minutesTables,
  },
  '/agreements': { nested: (make) => [remarksColumn(make)] },
};
