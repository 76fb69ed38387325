// The forms on which a councillor disowns a record, and on which its recorder takes it back.
import { readsCommunity } from '#kernel';
import { commandForm } from '#web/command-form/command-form.ts';
import type { Visit } from '#web/visit.ts';
import { CouncillorVotes } from '../proposals/council.tsx';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { WithdrawProposal } from '#governance/proposals/proposal.commands.ts';
import { findLatestTableVote, listTableLines } from '#governance/protocol-status/council.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { titleOfMotion } from '../room/room.ts';
import { DisownCouncilVote, TakeBackCouncilVote } from '#governance/council-table/council-table.commands.ts';

/** Stands for the record of a proposal that has none, so that the form is refused. */
const NO_RECORD = '00000000-0000-0000-0000-000000000000';

async function loadRecord(visit: Visit) {
  const subject = await loadProposalSubject(visit);
  const table = readsCommunity(visit.viewer)
    ? findLatestTableVote(await visit.read(protocolStatusView), subject.row)
    : undefined;
  const details = table && <CouncillorVotes visit={visit} lines={listTableLines(table)} />;
  return { ...subject, table, details };
}

type RecordSubject = Awaited<ReturnType<typeof loadRecord>>;

const hidden = ({ table }: RecordSubject) => ({ record: table?.record ?? NO_RECORD });

/** The way back is to the meeting, where the vote is recorded again. */
async function loadForTakingBack(visit: Visit): Promise<RecordSubject> {
  const subject = await loadRecord(visit);
  return subject.table ? { ...subject, href: `/sessions/${subject.table.session}` } : subject;
}

export const answerForms = [
  commandForm(DisownCouncilVote, {
    path: 'proposals/:proposal/council-vote/disowning',
    subject: loadRecord,
    hidden,
    text: (words) => words.councilTable.disown,
  }),
  commandForm(TakeBackCouncilVote, {
    path: 'proposals/:proposal/council-vote/withdrawal',
    subject: loadForTakingBack,
    hidden,
    text: (words) => words.councilTable.takeBack,
    // A question that was only typed for the record must not be left to wait for admission.
    sequel: ({ proposal }, { row, table }) =>
      table &&
      row.draftedAt >= table.heldAt &&
      row.title === titleOfMotion(row.prose) &&
      row.proposer === table.recordedBy
        ? Object.assign(new WithdrawProposal(), { proposal })
        : undefined,
  }),
];
