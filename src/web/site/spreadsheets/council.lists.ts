// The spreadsheet of the council's votes. The workbook has a column for each councillor.
import { ALL_TIME } from '#kernel';
import { describeCouncilResult, listNamedCouncillors } from '#web/pages/governance/council-table/council.page.tsx';
import { describeCouncillorVote } from '#web/pages/governance/proposals/council.tsx';
import { listCouncilVotes, type CouncilVote } from '#governance';
import type { Column, Columns, Row } from './columns.ts';
import type { ListSheets } from './list.ts';
import { readAskedPeriod } from './naming.ts';

const voteIn = (row: Row) => row as Row & CouncilVote;

function councillorColumns({ visit, lookups }: Columns): Column[] {
  const votes = listCouncilVotes(
    lookups.governance,
    readAskedPeriod(visit) ?? ALL_TIME,
    visit.say.timeZone,
    visit.people,
  );
  return listNamedCouncillors(visit, votes).map(({ id, name }) => ({
    heading: name,
    kind: 'text',
    of(row) {
      const line = voteIn(row).votes.find(({ person }) => person === id);
      return line ? describeCouncillorVote(visit, line) : '';
    },
  }));
}

export const COUNCIL_LISTS: ListSheets = {
  '/council/votes': {
    title: 'council',
    isHistory: true,
    columns: (make) => [
      make.date('decidedAt'),
      make.text('title'),
      make.text('outcome', (row) => describeCouncilResult(make.visit, make.lookups.governance, voteIn(row))),
      ...councillorColumns(make),
    ],
    nested: (make) => [
      make.joined<CouncilVote['votes'][number]>(
        'councillors',
        (line) => `${make.visit.capitalisedName(line.person)}: ${describeCouncillorVote(make.visit, line)}`,
        'votes',
      ),
    ],
  },
};
