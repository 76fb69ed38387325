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
  register,
  REGISTER_STREAM,
  representedBy,
  type Admission,
} from '#community';
import { DeciderHandler } from '#http';
import type { Act } from '#kernel';
import { handles, type CommandBinding, type Load } from '#runtime';
import { namedIn, NAMING_NOTHING } from '../proposals/proposal.handlers.ts';
import { proposal, proposalStream } from '../proposals/proposal.ts';
import { requiredBy } from '../proposals/requirements.ts';
import { attendance, takingAttendance } from './attendance.ts';
import { barrierOrder } from './barrier-order.ts';
import { barrierEnd } from './barrier.ts';
import { emergencyVote } from './emergency-vote.ts';
import { OrderBarrier, UpdateBarrier } from './mandate.commands.ts';
import { presenceStream } from './present.ts';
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
import { sessionIn, sessions, SESSIONS_STREAM, type Session, type Sessions } from './session.events.ts';
import { convening } from './session.ts';

const ground = (load: Load, { actor }: Act) => ({
  charter: load(charter, CHARTER_STREAM),
  membership: load(membership, memberStream(actor)),
});

const agendaOf = (state: Sessions, session: string): string[] =>
  (sessionIn(state, session)?.agenda ?? []).flatMap((item) => ('proposal' in item ? item.proposal : []));

/** The ids of the proposals to load for a command on a session. */
function listedIn(command: object, state: Sessions): readonly string[] {
  if (command instanceof ConveneSession || command instanceof ReviseAgenda) return command.proposals;
  const isEnding =
    command instanceof CloseSession || command instanceof EndSession || command instanceof CallOffSession;
  return isEnding ? agendaOf(state, command.session) : [];
}

const droppedBy = (command: object, state: Sessions): readonly string[] =>
  command instanceof ReviseAgenda
    ? agendaOf(state, command.session).filter((id) => !command.proposals.includes(id))
    : [];

/** People entered from a register have no admission on their own stream, but the view knows theirs. */
async function admissionsAt(session: Session | undefined, person: string, load: Load): Promise<readonly Admission[]> {
  const { admissions } = load(membership, memberStream(person));
  if (admissions || !session) return admissions ?? [];
  return load.closedSet(communityView, load.positionAt(session.beginsAt), (tables) => admissionsOf(tables, person));
}

const marked = {
  stream: ({ session, person }: MarkPresent | MarkAbsent) => presenceStream(session, person),
  context: async ({ session: id, person }: MarkPresent | MarkAbsent, load: Load, { actor }: Act) => {
    const session = sessionIn(load(sessions, SESSIONS_STREAM), id);
    return {
      session,
      membership: load(membership, memberStream(actor)),
      admissions: await admissionsAt(session, person, load),
    };
  },
};

/** A steward ticks somebody off as present. */
@CommandHandler(MarkPresent)
export class MarkPresentHandler extends DeciderHandler(takingAttendance, MarkPresent, marked) {}

/** A steward removes somebody who was recorded as present by mistake. */
@CommandHandler(MarkAbsent)
export class MarkAbsentHandler extends DeciderHandler(takingAttendance, MarkAbsent, marked) {}

export const sessionBindings: readonly CommandBinding[] = [
  handles(barrierEnd, [UpdateBarrier], { stream: () => CHARTER_STREAM }),
  handles(barrierOrder, [OrderBarrier], {
    stream: () => CHARTER_STREAM,
    context: (command, load, { actor, now }) => {
      const self = load(membership, memberStream(actor));
      return {
        membership: self,
        represented: representedBy(actor, load, now).map(({ party }) => party),
        ...(holdsRole(self, 'guardian')
          ? namedIn({ measure: { ...command, kind: 'raise-barrier' } }, load)
          : NAMING_NOTHING),
      };
    },
  }),
  handles(convening, [ConveneSession, ReviseAgenda, CallOffSession, OpenSession, NoteItem, CloseSession, EndSession], {
    stream: () => SESSIONS_STREAM,
    context: (command, load, act, state) => ({
      ...ground(load, act),
      proposals: listedIn(command, state).map((id) => load(proposal, proposalStream(id))),
      dropped: droppedBy(command, state).map((id) => load(proposal, proposalStream(id))),
    }),
  }),
  handles(attendance, [CheckIn, CheckOut], {
    stream: ({ session }, { actor }) => presenceStream(session, actor),
    context: (_, load, { actor }) => ({
      sessions: load(sessions, SESSIONS_STREAM),
      membership: load(membership, memberStream(actor)),
    }),
  }),
  handles(emergencyVote, [PutToVote], {
    stream: (command) => proposalStream(command.proposal),
    context: (_, load, act, state) => ({
      ...ground(load, act),
      sessions: load(sessions, SESSIONS_STREAM),
      register: load(register, REGISTER_STREAM),
      required: state.status === 'absent' ? {} : requiredBy(state.text, load),
    }),
  }),
];
