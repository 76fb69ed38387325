// Handlers for commands on sessions and barriers.
import { CommandHandler } from '@nestjs/cqrs';
import {
  admissionsOf,
  charter,
  CHARTER_STREAM,
  communityView,
  holdsRole,
  membership,
  memberStream,
  registerFold,
  REGISTER_STREAM,
  loadRepresentedParties,
  type Admission,
} from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { loadTextReferences, NO_TEXT_REFERENCES } from '../proposals/proposal.handlers.ts';
import { proposalFold, proposalStream } from '../proposals/proposal.ts';
import { loadDirectRequirements } from '../proposals/requirements.ts';
import { checkInDecider, attendanceDecider } from './attendance.ts';
import { barrierOrderDecider } from './barrier-order.ts';
import { barrierEndDecider } from './barrier.ts';
import { emergencyVoteDecider } from './emergency-vote.ts';
import { OrderBarrier, UpdateBarrier } from './mandate.commands.ts';
import { presenceStream } from './presence.ts';
import {
  CallOffSession,
  CheckIn,
  CheckOut,
  CloseSession,
  ConveneSession,
  EndSession,
  MarkAbsent,
  MarkPresent,
  NoteItem,
  OpenSession,
  PutToVote,
  ReviseAgenda,
} from './session.commands.ts';
import { findActiveSession, sessions, SESSIONS_STREAM, type Session, type Sessions } from './session.events.ts';
import { sessionDecider } from './session.ts';

const loadCharterAndMembership = (load: Load, { actor }: Act) => ({
  charter: load(charter, CHARTER_STREAM),
  membership: load(membership, memberStream(actor)),
});

const agendaProposalIds = (state: Sessions, session: string): string[] =>
  (findActiveSession(state, session)?.agenda ?? []).flatMap((item) => ('proposal' in item ? item.proposal : []));

/** The ids of the proposals to load for a command on a session. */
function proposalIdsFor(command: object, state: Sessions): readonly string[] {
  if (command instanceof ConveneSession || command instanceof ReviseAgenda) return command.proposals;
  const isEnding =
    command instanceof CloseSession || command instanceof EndSession || command instanceof CallOffSession;
  return isEnding ? agendaProposalIds(state, command.session) : [];
}

const droppedProposalIds = (command: object, state: Sessions): readonly string[] =>
  command instanceof ReviseAgenda
    ? agendaProposalIds(state, command.session).filter((id) => !command.proposals.includes(id))
    : [];

/** People entered from a register have no admission on their own stream, but the view knows theirs. */
async function loadAdmissions(session: Session | undefined, person: string, load: Load): Promise<readonly Admission[]> {
  const { admissions } = load(membership, memberStream(person));
  if (admissions || !session) return admissions ?? [];
  return load.closedSet(communityView, load.positionAt(session.beginsAt), (tables) => admissionsOf(tables, person));
}

const attendanceBinding = {
  stream: ({ session, person }: MarkPresent | MarkAbsent) => presenceStream(session, person),
  context: async ({ session: id, person }: MarkPresent | MarkAbsent, load: Load, { actor }: Act) => {
    const session = findActiveSession(load(sessions, SESSIONS_STREAM), id);
    return {
      session,
      membership: load(membership, memberStream(actor)),
      admissions: await loadAdmissions(session, person, load),
    };
  },
};

/** A steward ticks somebody off as present. */
@CommandHandler(MarkPresent)
export class MarkPresentHandler extends DeciderHandler(attendanceDecider, MarkPresent, attendanceBinding) {}

/** A steward removes somebody who was recorded as present by mistake. */
@CommandHandler(MarkAbsent)
export class MarkAbsentHandler extends DeciderHandler(attendanceDecider, MarkAbsent, attendanceBinding) {}

export const sessionBindings: readonly CommandBinding[] = [
  handles(barrierEndDecider, [UpdateBarrier], { stream: () => CHARTER_STREAM }),
  handles(barrierOrderDecider, [OrderBarrier], {
    stream: () => CHARTER_STREAM,
    context: (command, load, { actor, now }) => {
      const self = load(membership, memberStream(actor));
      return {
        membership: self,
        represented: loadRepresentedParties(actor, load, now).map(({ party }) => party),
        ...(holdsRole(self, 'guardian')
          ? loadTextReferences({ measure: { ...command, kind: 'raise-barrier' } }, load)
          : NO_TEXT_REFERENCES),
      };
    },
  }),
  handles(
    sessionDecider,
    [ConveneSession, ReviseAgenda, CallOffSession, OpenSession, NoteItem, CloseSession, EndSession],
    {
      stream: () => SESSIONS_STREAM,
      context: (command, load, act, state) => ({
        ...loadCharterAndMembership(load, act),
        proposals: proposalIdsFor(command, state).map((id) => load(proposalFold, proposalStream(id))),
        dropped: droppedProposalIds(command, state).map((id) => load(proposalFold, proposalStream(id))),
      }),
    },
  ),
  handles(checkInDecider, [CheckIn, CheckOut], {
    stream: ({ session }, { actor }) => presenceStream(session, actor),
    context: (_, load, { actor }) => ({
      sessions: load(sessions, SESSIONS_STREAM),
      membership: load(membership, memberStream(actor)),
    }),
  }),
  handles(emergencyVoteDecider, [PutToVote], {
    stream: (command) => proposalStream(command.proposal),
    context: (_, load, act, state) => ({
      ...loadCharterAndMembership(load, act),
      sessions: load(sessions, SESSIONS_STREAM),
      register: load(registerFold, REGISTER_STREAM),
      required: state.status === 'absent' ? {} : loadDirectRequirements(state.text, load),
    }),
  }),
];
