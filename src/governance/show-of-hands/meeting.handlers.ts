// Command handlers for a show of hands.
import { CommandHandler } from '@nestjs/cqrs';
import {
  charter,
  CHARTER_STREAM,
  membership,
  memberStream,
  office,
  officeStream,
  register,
  REGISTER_STREAM,
} from '#community';
import { DeciderHandler } from '#http';
import { handles, type CommandBinding, type Load } from '#runtime';
import { objections, objectionsStream } from '../polling/objections.ts';
import { pollingStream } from '../polling/polling.events.ts';
import { isOnItsRoll } from '../polling/polling.handlers.ts';
import { officersOf, polling } from '../polling/polling.ts';
import { proposal, proposalStream, type Proposal } from '../proposals/proposal.ts';
import { representativesIn } from '../proposals/representatives.ts';
import { requiredBy } from '../proposals/requirements.ts';
import { isPresent, presence, presenceStream } from '../sessions/present.ts';
import { sessions, SESSIONS_STREAM } from '../sessions/session.events.ts';
import { CallShowOfHands, ConcludeShowOfHands, CountHands, NameTellers } from './meeting.commands.ts';
import { concludingHands, showOfHands } from './show-of-hands.ts';
import { areHandsCounted, countingHands, namingTellers, TELLERS } from './tellers.ts';

/** Freezes a proposal for a session to decide. */
@CommandHandler(CallShowOfHands)
export class CallShowOfHandsHandler extends DeciderHandler(showOfHands, CallShowOfHands, {
  stream: (command) => proposalStream(command.proposal),
  context: (command, load, { actor, now }, state) => ({
    charter: load(charter, CHARTER_STREAM),
    membership: load(membership, memberStream(actor)),
    register: load(register, REGISTER_STREAM),
    objections: load(objections, objectionsStream(command.proposal)),
    representatives: representativesIn(state, load, now),
    required: state.status === 'absent' ? {} : requiredBy(state.text, load),
    sessions: load(sessions, SESSIONS_STREAM),
  }),
}) {}

/** Names the two tellers, or agrees to those whom another steward named. */
@CommandHandler(NameTellers)
export class NameTellersHandler extends DeciderHandler(namingTellers, NameTellers, {
  stream: (command) => pollingStream(command.proposal),
  context: (command, load, { actor, now }) => {
    const of = load(proposal, proposalStream(command.proposal));
    return {
      proposal: of,
      representatives: representativesIn(of, load, now),
      membership: load(membership, memberStream(actor)),
      stewards: load(office, officeStream('steward')).length,
      officers: Object.fromEntries(command.tellers.map((one) => [one, load(membership, memberStream(one))])),
    };
  },
}) {}

async function arrivalOf(person: string, voted: Proposal, load: Load): Promise<number | undefined> {
  const session = voted.status === 'absent' ? undefined : voted.frozen?.meeting;
  const turns = session === undefined ? [] : load(presence, presenceStream(session, person));
  return isPresent(turns) && (await isOnItsRoll(voted, person, load)) ? turns.at(-1) : undefined;
}

/** Records one teller's count. */
@CommandHandler(CountHands)
export class CountHandsHandler extends DeciderHandler(countingHands, CountHands, {
  stream: (command) => pollingStream(command.proposal),
  context: async (command, load, { actor }, state) => {
    const of = load(proposal, proposalStream(command.proposal));
    // Everybody else is refused anyway, so skip the lookups for them.
    const listed = officersOf(state, TELLERS.station).includes(actor) ? command.present : [];
    return {
      proposal: of,
      membership: load(membership, memberStream(actor)),
      sessions: load(sessions, SESSIONS_STREAM),
      arrivals: await Promise.all(listed.map((person) => arrivalOf(person, of, load))),
    };
  },
}) {}

export const meetingBindings: readonly CommandBinding[] = [
  handles(concludingHands, [ConcludeShowOfHands], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, _, state) => ({
      sessions: load(sessions, SESSIONS_STREAM),
      isCounted:
        state.status !== 'absent' && areHandsCounted(load(polling, pollingStream(command.proposal)), state.round),
    }),
  }),
];
