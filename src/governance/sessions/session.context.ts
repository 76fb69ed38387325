// Loads the state that the decisions in session.handlers.ts need.
import { admissionsOf, communityView, membership, memberStream, type Admission } from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { hasVoted } from '../protocol-status/awaiting.queries.ts';
import { protocolStatusView } from '../protocol-status/protocol-status.view.ts';
import type { LeftVote } from '../voting/presence.ts';
import {
  CallOffSession,
  CloseSession,
  ConveneSession,
  EndSession,
  MoveSession,
  ReviseAgenda,
} from './session.commands.ts';
import { findActiveSession, type Session, type Sessions } from './session.events.ts';

const agendaProposalIds = (state: Sessions, session: string): string[] =>
  (findActiveSession(state, session)?.agenda ?? []).flatMap((item) => ('proposal' in item ? item.proposal : []));

/** The ids of the proposals to load for a command on a session. */
export function proposalIdsFor(command: object, state: Sessions): readonly string[] {
  if (command instanceof ConveneSession || command instanceof ReviseAgenda) return command.proposals;
  const isEnding =
    command instanceof CloseSession || command instanceof EndSession || command instanceof CallOffSession;
  return isEnding || command instanceof MoveSession ? agendaProposalIds(state, command.session) : [];
}

export const droppedProposalIds = (command: object, state: Sessions): readonly string[] =>
  command instanceof ReviseAgenda
    ? agendaProposalIds(state, command.session).filter((id) => !command.proposals.includes(id))
    : [];

/**
 * Loads a person's admissions to membership. People imported from a member register have none on their own stream, so
 * theirs come from the community view.
 */
export async function loadAdmissions(
  session: Session | undefined,
  person: string,
  load: Load,
): Promise<readonly Admission[]> {
  const { admissions } = load(membership, memberStream(person));
  if (admissions || !session) return admissions ?? [];
  return load.closedSet(communityView, load.positionAt(session.beginsAt), (tables) => admissionsOf(tables, person));
}

/** Whether anybody was ever recorded as present at a repeating session that has ended. */
export async function loadWasAttended({ ended = [] }: Sessions, session: string, load: Load): Promise<boolean> {
  const last = ended.find((one) => one.session === session);
  if (!last) return false;
  return load.closedSet(protocolStatusView, last.position, ({ presence }) => presence.count({ session }) > 0);
}

/** The votes that are open in a meeting's room, and in which the actor has no ballot. */
export async function loadVotesAwaiting(
  state: Sessions,
  session: string,
  load: Load,
  { actor, now }: Act,
): Promise<LeftVote[]> {
  if (!findActiveSession(state, session)?.open) return [];
  return load.closedSet(protocolStatusView, load.positionAt(now), (tables) =>
    [...tables.proposal.scan({ state: 'voting' })]
      .filter((row) => row.room === session && !hasVoted(tables, row, actor))
      .map(({ key, opensAt }) => ({ proposal: key, inRoomSince: opensAt ?? now })),
  );
}
