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
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import { ApproveMinutes } from '../sessions/minutes/minutes.commands.ts';
import { loadMinutesContext } from '../sessions/minutes/minutes.context.ts';
import { minutesStream } from '../sessions/minutes/minutes.events.ts';
import { readApproving } from '../sessions/minutes/minutes.queries.ts';
import { lastPosition, minutesDecider } from '../sessions/minutes/minutes.ts';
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
import { loadCouncilThatMet, readCouncil, readTableMeeting, type TableMeeting } from '../sessions/records/meeting.ts';
import { hasWaitingRecord, listRecorders } from '../sessions/records/standing.ts';

/** The fold of sessions forgets those that have ended, so this reads the view as of their last change. */
function loadTableMeeting(session: string, load: Load): Promise<TableMeeting | undefined> {
  const position = Math.max(load(lastPosition, SESSIONS_STREAM), load(lastPosition, minutesStream(session)));
  return load.closedSet(sessionsView, position, (tables) => readTableMeeting(tables, session));
}

const tableStreams: StreamsOf<typeof councilTableDecider> = {
  stream: ({ proposal }) => proposalStream(proposal),
  async context(command, load, act, state) {
    const { proposal } = command;
    const { table } = load(tableVoteFold, proposalStream(proposal));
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

/** It is here because approval must wait for the council's records, which the minutes know nothing of. */
@CommandHandler(ApproveMinutes)
export class ApproveMinutesHandler extends DeciderHandler(minutesDecider, ApproveMinutes, {
  stream: ({ session }) => minutesStream(session),
  async context(command, load, act) {
    const context = await loadMinutesContext(command, load, act);
    // Records and check-ins have streams of their own, so these are read as they stand, and do not guard the append.
    const position = load.positionAt(act.now);
    const [governance, sessions, community] = await Promise.all([
      load.closedSet(protocolStatusView, position, (tables) => tables),
      load.closedSet(sessionsView, position, (tables) => tables),
      load.closedSet(communityView, position, (tables) => tables),
    ]);
    return {
      ...context,
      recorders: listRecorders(governance, command.session),
      approving: context.later?.canApprove ? readApproving(sessions, command.session, command.approvedIn) : undefined,
      hasWaitingRecord: hasWaitingRecord({ governance, sessions, community }, command.session, act.now),
    };
  },
}) {}
