// Command handlers for a show of hands.
import { CommandHandler } from '@nestjs/cqrs';
import { membership, memberStream, officeDecider, officeStream } from '#community';
import { DeciderHandler } from '#http';
import { handles, type Load } from '#runtime';
import { pollingStream } from '../paper-votes/paper-votes.events.ts';
import { isStillOnRoll } from '../paper-votes/paper-votes.context.ts';
import { officersOf, polling } from '../paper-votes/paper-votes.ts';
import { proposalFold, proposalStream, type Proposal } from '../proposal-state/proposal.ts';
import { loadRepresentatives } from '../proposal-state/representatives.ts';
import { loadFreezeContext } from '../proposals/proposal.context.ts';
import { isPresent, presence, presenceStream } from '../voting/presence.ts';
import { sessions, SESSIONS_STREAM } from '../sessions/session.events.ts';
import { CallShowOfHands, ConcludeShowOfHands, CountHands, NameTellers } from './show-of-hands.commands.ts';
import { concludeShowOfHandsDecider, showOfHandsDecider } from './show-of-hands.ts';
import { areHandsCounted, countHandsDecider, nameTellersDecider, TELLERS } from './tellers.ts';

/** Freezes a proposal for a session to decide. */
@CommandHandler(CallShowOfHands)
export class CallShowOfHandsHandler extends DeciderHandler(showOfHandsDecider, CallShowOfHands, {
  stream: (command) => proposalStream(command.proposal),
  context: (command, load, act, state) => ({
    ...loadFreezeContext(command.proposal, load, act, state),
    sessions: load(sessions, SESSIONS_STREAM),
  }),
}) {}

/** Names the two tellers, or agrees to those whom another steward named. */
@CommandHandler(NameTellers)
export class NameTellersHandler extends DeciderHandler(nameTellersDecider, NameTellers, {
  stream: (command) => pollingStream(command.proposal),
  context: (command, load, { actor, now }) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    return {
      proposal: of,
      representatives: loadRepresentatives(of, load, now),
      membership: load(membership, memberStream(actor)),
      stewards: load(officeDecider, officeStream('steward')).length,
      officers: Object.fromEntries(command.tellers.map((one) => [one, load(membership, memberStream(one))])),
    };
  },
}) {}

async function arrivalPositionOf(person: string, voted: Proposal, load: Load): Promise<number | undefined> {
  const session = voted.status === 'absent' ? undefined : voted.frozen?.meeting;
  const turns = session === undefined ? [] : load(presence, presenceStream(session, person));
  return isPresent(turns) && (await isStillOnRoll(voted, person, load)) ? turns.at(-1) : undefined;
}

/** Records one teller's count. */
@CommandHandler(CountHands)
export class CountHandsHandler extends DeciderHandler(countHandsDecider, CountHands, {
  stream: (command) => pollingStream(command.proposal),
  context: async (command, load, { actor }, state) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    // Only tellers may enter a count, so skip the attendance lookups for anyone else.
    const listed = officersOf(state, TELLERS.station).includes(actor) ? command.present : [];
    return {
      proposal: of,
      membership: load(membership, memberStream(actor)),
      sessions: load(sessions, SESSIONS_STREAM),
      arrivals: await Promise.all(listed.map((person) => arrivalPositionOf(person, of, load))),
    };
  },
}) {}

export const serviceCommands = [
  handles(concludeShowOfHandsDecider, [ConcludeShowOfHands], {
    stream: (command) => proposalStream(command.proposal),
    context: (command, load, _, state) => ({
      sessions: load(sessions, SESSIONS_STREAM),
      isCounted:
        state.status !== 'absent' && areHandsCounted(load(polling, pollingStream(command.proposal)), state.round),
    }),
  }),
];
