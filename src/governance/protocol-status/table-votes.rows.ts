// The records of votes that the council took at a table, as rows of the protocol status view.
import { json, type Projection, type RowsOf, oneOf, temporal } from '#runtime';
import {
  type CouncillorVote,
  type TableVoteEvent,
  type TableVoteState,
  evolveTableVote,
} from '../proposal-state/table-vote.ts';
import { voteKey } from '../voting/vote-key.ts';

export const tableVoteTables = {
  /** Keyed by `voteKey`. */
  tableVote: temporal(
    {
      proposal: 'text',
      round: 'integer',
      record: 'text',
      session: 'text',
      item: 'text?',
      heldAt: 'instant',
      textRevision: 'integer',
      state: oneOf<TableVoteState>(),
      recordedBy: 'text',
      votes: json<readonly CouncillorVote[]>(),
      inOffice: json<readonly string[]>(),
      witnesses: json<readonly string[]>(),
      restsOnTwo: 'boolean',
      disownedBy: json<readonly string[]>(),
    },
    [['session'], ['state']],
  ),
};

function projectTableVote(event: TableVoteEvent, { tableVote }: RowsOf<typeof tableVoteTables>): void {
  const key = voteKey(event.data.proposal, event.data.round);
  const table = evolveTableVote(tableVote.current(key), event);
  if (table) tableVote.put(key, table);
}

export const tableVoteProjection: Projection<TableVoteEvent, typeof tableVoteTables> = {
  CouncilVoteRecorded: projectTableVote,
  CouncilVoteConfirmed: projectTableVote,
  CouncilVoteDisowned: projectTableVote,
  CouncilVoteTakenBack: projectTableVote,
};
