// Handlers for commands on sessions.
import { CommandHandler } from '@nestjs/cqrs';
import {
  CHARTER_STREAM,
  loadCharterAndMembership,
  membership,
  memberStream,
  REGISTER_STREAM,
  registerFold,
  charter,
} from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type Load, type StreamsOf } from '#runtime';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { loadDirectRequirements } from '../enactment/requirements.ts';
import { agendaItemDecider } from './agenda-item.ts';
import { apologyDecider, apologyStream } from './apology.ts';
import { attendanceDecider, checkInDecider } from './attendance.ts';
import { emergencyVoteDecider } from './emergency-vote.ts';
import { ownCheckIn, presenceStream } from '../voting/presence.ts';
import { followingSessionDecider, scheduleDecider } from './schedule.ts';
import {
  AddAgendaItem,
  CallOffSession,
  CheckIn,
  CheckOut,
  CloseSession,
  ConveneFollowingSession,
  ConveneSession,
  EndSession,
  MarkAbsent,
  MarkPresent,
  MoveSession,
  OpenSession,
  PutToVote,
  ReviseAgenda,
  SendApology,
  StopRepeating,
  WithdrawAgendaItem,
  WithdrawApology,
} from './session.commands.ts';
import {
  droppedProposalIds,
  loadAdmissions,
  loadVotesAwaiting,
  proposalIdsFor,
  loadWasAttended,
} from './session.context.ts';
import { findActiveSession, sessions, SESSIONS_STREAM, type Sessions } from './session.events.ts';
import { sessionDecider } from './session.ts';

const attendanceBinding = {
  stream: ({ session, person }: MarkPresent | MarkAbsent) => presenceStream(session, person),
  context: async ({ session: id, person }: MarkPresent | MarkAbsent, load: Load, act: Act) => {
    const session = findActiveSession(load(sessions, SESSIONS_STREAM), id);
    return {
      session,
      ...loadCharterAndMembership(load, act),
      admissions: await loadAdmissions(session, person, load),
      hasCheckedIn: load(ownCheckIn, presenceStream(id, person)),
    };
  },
};

/** A steward ticks somebody off as present. */
@CommandHandler(MarkPresent)
export class MarkPresentHandler extends DeciderHandler(attendanceDecider, MarkPresent, attendanceBinding) {}

/** A steward removes somebody who was recorded as present by mistake. */
@CommandHandler(MarkAbsent)
export class MarkAbsentHandler extends DeciderHandler(attendanceDecider, MarkAbsent, attendanceBinding) {}

const sessionStreams = {
  stream: () => SESSIONS_STREAM,
  context: (command: object, load: Load, act: Act, state: Sessions) => ({
    ...loadCharterAndMembership(load, act),
    proposals: proposalIdsFor(command, state).map((id) => load(proposalFold, proposalStream(id))),
    dropped: droppedProposalIds(command, state).map((id) => load(proposalFold, proposalStream(id))),
  }),
};

@CommandHandler(ConveneSession)
export class ConveneSessionHandler extends DeciderHandler(sessionDecider, ConveneSession, sessionStreams) {}

@CommandHandler(ReviseAgenda)
export class ReviseAgendaHandler extends DeciderHandler(sessionDecider, ReviseAgenda, sessionStreams) {}

@CommandHandler(CallOffSession)
export class CallOffSessionHandler extends DeciderHandler(sessionDecider, CallOffSession, sessionStreams) {}

@CommandHandler(OpenSession)
export class OpenSessionHandler extends DeciderHandler(sessionDecider, OpenSession, sessionStreams) {}

@CommandHandler(MoveSession)
export class MoveSessionHandler extends DeciderHandler(scheduleDecider, MoveSession, sessionStreams) {}

@CommandHandler(StopRepeating)
export class StopRepeatingHandler extends DeciderHandler(scheduleDecider, StopRepeating, sessionStreams) {}

@CommandHandler(AddAgendaItem)
export class AddAgendaItemHandler extends DeciderHandler(agendaItemDecider, AddAgendaItem, sessionStreams) {}

@CommandHandler(WithdrawAgendaItem)
export class WithdrawAgendaItemHandler extends DeciderHandler(agendaItemDecider, WithdrawAgendaItem, sessionStreams) {}

@CommandHandler(CloseSession)
export class CloseSessionHandler extends DeciderHandler(sessionDecider, CloseSession, sessionStreams) {}

const loadSessionsAndMembership = (load: Load, { actor }: Act) => ({
  sessions: load(sessions, SESSIONS_STREAM),
  membership: load(membership, memberStream(actor)),
});

const checkInStreams: StreamsOf<typeof checkInDecider> = {
  stream: ({ session }, { actor }) => presenceStream(session, actor),
  context: ({ session }, load, act) => ({
    ...loadSessionsAndMembership(load, act),
    hasCheckedIn: load(ownCheckIn, presenceStream(session, act.actor)),
  }),
};

@CommandHandler(CheckIn)
export class CheckInHandler extends DeciderHandler(checkInDecider, CheckIn, checkInStreams) {}

@CommandHandler(CheckOut)
export class CheckOutHandler extends DeciderHandler(checkInDecider, CheckOut, {
  ...checkInStreams,
  async context({ session }, load, act) {
    const context = loadSessionsAndMembership(load, act);
    return { ...context, leftVotes: await loadVotesAwaiting(context.sessions, session, load, act) };
  },
}) {}

const apologyStreams: StreamsOf<typeof apologyDecider> = {
  stream: ({ session }, { actor }) => apologyStream(session, actor),
  context: (_, load, act) => loadSessionsAndMembership(load, act),
};

@CommandHandler(SendApology)
export class SendApologyHandler extends DeciderHandler(apologyDecider, SendApology, apologyStreams) {}

@CommandHandler(WithdrawApology)
export class WithdrawApologyHandler extends DeciderHandler(apologyDecider, WithdrawApology, apologyStreams) {}

@CommandHandler(PutToVote)
export class PutToVoteHandler extends DeciderHandler(emergencyVoteDecider, PutToVote, {
  stream: (command) => proposalStream(command.proposal),
  context: (_, load, act, state) => ({
    ...loadCharterAndMembership(load, act),
    sessions: load(sessions, SESSIONS_STREAM),
    register: load(registerFold, REGISTER_STREAM),
    required: state.status === 'absent' ? {} : loadDirectRequirements(state.text, load),
  }),
}) {}

export const serviceCommands = [
  handles(sessionDecider, [EndSession], sessionStreams),
  handles(followingSessionDecider, [ConveneFollowingSession], {
    stream: () => SESSIONS_STREAM,
    context: async ({ session }, load, _, state) => ({
      charter: load(charter, CHARTER_STREAM),
      wasAttended: await loadWasAttended(state, session, load),
      hasLeft: (person: string) => ['left', 'expelled'].includes(load(membership, memberStream(person)).status),
    }),
  }),
];
