// The forms on which a councillor vouches for a record or disowns it, and on which its recorder takes it back.
import { readsCommunity } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';
import { survivesDisowning } from '../../proposal-state/table-vote.ts';
import { CouncillorVotes } from '../../proposals/pages/council.tsx';
import { loadProposalSubject } from '../../proposals/pages/subjects.ts';
import { findLatestTableVote, listTableLines } from '../../protocol-status/council.queries.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { ConfirmCouncilVote, DisownCouncilVote, TakeBackCouncilVote } from '../council-table.commands.ts';
import { renderRevisedSince } from './revised-since.tsx';

/** Stands for the record of a proposal that has none, so that the form is refused. */
const NO_RECORD = '00000000-0000-0000-0000-000000000000';

async function loadRecord(visit: Visit) {
  const subject = await loadProposalSubject(visit);
  const table = readsCommunity(visit.viewer)
    ? findLatestTableVote(await visit.read(protocolStatusView), subject.row)
    : undefined;
  const details = table && (
    <>
      {await renderRevisedSince(visit, subject.row, table.heldAt)}
      <CouncillorVotes visit={visit} lines={listTableLines(table)} />
    </>
  );
  return { ...subject, table, details };
}

type RecordSubject = Awaited<ReturnType<typeof loadRecord>>;

const hidden = ({ table }: RecordSubject) => ({ record: table?.record ?? NO_RECORD });

/** Says beforehand whether the decision would still stand. */
async function loadForDisowning(visit: Visit): Promise<RecordSubject> {
  const subject = await loadRecord(visit);
  const { table } = subject;
  if (!table) return subject;
  const effect =
    visit.words.councilTable.ifDisowned[survivesDisowning(table, visit.viewer.person ?? '') ? 'stands' : 'falls'];
  const details = (
    <>
      {subject.details}
      <p class="big">{effect}</p>
    </>
  );
  return { ...subject, details };
}

export const answerForms = [
  commandForm(ConfirmCouncilVote, {
    path: 'proposals/:proposal/council-vote/confirmation',
    subject: loadRecord,
    hidden,
    text: (words) => words.councilTable.confirm,
  }),
  commandForm(DisownCouncilVote, {
    path: 'proposals/:proposal/council-vote/disowning',
    subject: loadForDisowning,
    hidden,
    text: (words) => words.councilTable.disown,
  }),
  commandForm(TakeBackCouncilVote, {
    path: 'proposals/:proposal/council-vote/withdrawal',
    subject: loadRecord,
    hidden,
    text: (words) => words.councilTable.takeBack,
  }),
];
