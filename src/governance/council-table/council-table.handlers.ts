// Command handlers for a vote at the council's table.
import { CommandHandler } from '@nestjs/cqrs';
import { communityView, isInForce } from '#community';
import { DeciderHandler } from '#http';
import type { Instant } from '#kernel';
import type { Load, StreamsOf } from '#runtime';
import { disputesStream } from '../disputes/dispute.events.ts';
import { disputes } from '../disputes/dispute.ts';
import { proposalStream } from '../proposal-state/proposal.ts';
import { tableVoteFold } from '../proposal-state/table-vote.ts';
import { loadFreezeContext } from '../proposals/proposal.context.ts';
import { minutesStream } from '../sessions/minutes/minutes.events.ts';
import { lastPosition } from '../sessions/minutes/minutes.ts';
import { SESSIONS_STREAM } from '../sessions/session.events.ts';
import { sessionsView } from '../sessions/sessions.view.ts';
import { computeRollSeal } from '../voting/roll.ts';
import { voteKey } from '../voting/vote-key.ts';
import {
  ConfirmCouncilVote,
  DisownCouncilVote,
  RecordCouncilVote,
  TakeBackCouncilVote,
} from './council-table.commands.ts';
import { councilTableDecider } from './council-table.decider.ts';
import { loadCouncilThatMet, readCouncil, readTableMeeting, type TableMeeting } from './meeting.ts';

/** The fold of sessions forgets those that have ended, so this reads the view as of their last change. */
function loadTableMeeting(session: string, load: Load): Promise<TableMeeting | undefined> {
  const position = Math.max(load(lastPosition, SESSIONS_STREAM), load(lastPosition, minutesStream(session)));
  return load.closedSet(sessionsView, position, (tables) => readTableMeeting(tables, session));
}

const tableStreams: StreamsOf<typeof councilTableDecider> = {
  stream: ({ proposal }) => proposalStream(proposal),
  async context(command, load, act, state) {
    const { proposal } = command;
    const { table, denials } = load(tableVoteFold, proposalStream(proposal));
    const session = command instanceof RecordCouncilVote ? command.session : table?.session;
    const meeting = session === undefined ? undefined : await loadTableMeeting(session, load);
    const freezing = loadFreezeContext(proposal, load, act, state);
    const { charter, councillors } = freezing;
    const today = { councillors, rules: isInForce(charter) ? charter.rules : undefined };
    const councilAt = async (time: Instant) =>
      time < act.now
        ? load.closedSet(communityView, load.positionAt(time), (people) => readCouncil(people, time))
        : today;
    return {
      ...freezing,
      table,
      denials,
      meeting,
      met: meeting ? await loadCouncilThatMet(meeting.session, councilAt) : today,
      disputes: load(disputes, disputesStream(proposal)),
      sealRoll: (roll) => computeRollSeal(load.key('roll'), voteKey(proposal, table?.round ?? 1), roll),
    };
  },
};

@CommandHandler(RecordCouncilVote)
export class RecordCouncilVoteHandler extends DeciderHandler(councilTableDecider, RecordCouncilVote, tableStreams) {}

@CommandHandler(ConfirmCouncilVote)
export class ConfirmCouncilVoteHandler extends DeciderHandler(councilTableDecider, ConfirmCouncilVote, tableStreams) {}

@CommandHandler(DisownCouncilVote)
export class DisownCouncilVoteHandler extends DeciderHandler(councilTableDecider, DisownCouncilVote, tableStreams) {}

@CommandHandler(TakeBackCouncilVote)
export class TakeBackCouncilVoteHandler extends DeciderHandler(
  councilTableDecider,
  TakeBackCouncilVote,
  tableStreams,
) {}
