// Handlers for commands on a roll that is open for inspection.
import { CommandHandler } from '@nestjs/cqrs';
import {
  charter,
  CHARTER_STREAM,
  communityView,
  isLinked,
  membership,
  memberStream,
  person,
  personStream,
  REGISTER_STREAM,
  registerFold,
} from '#community';
import { DeciderHandler } from '#http';
import type { Load, StreamsOf } from '#runtime';
import { proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { loadRepresentatives } from '../proposal-state/representatives.ts';
import { FindOnObjection, LayOpenRoll, ObjectToRoll } from './objection.commands.ts';
import { objectionDecider, objectionsStream } from './objections.ts';

/**
 * Whether a person has any way to vote. They can vote online if they have an identity, or on paper if they were
 * imported from the member register (even if struck off since). Only such people can be added to a roll.
 */
async function hasAnyWayToVote(id: string, load: Load): Promise<boolean> {
  if (isLinked(load(person, personStream(id)))) return true;
  const { enteredAt } = load(registerFold, REGISTER_STREAM);
  return (
    enteredAt !== undefined && load.closedSet(communityView, enteredAt, ({ member }) => member.get(id) !== undefined)
  );
}

const objectionStreams: StreamsOf<typeof objectionDecider> = {
  stream: (command) => objectionsStream(command.proposal),
  context: async (command, load, { actor, now }) => {
    const of = load(proposalFold, proposalStream(command.proposal));
    return {
      proposal: of,
      representatives: command instanceof FindOnObjection ? loadRepresentatives(of, load, now) : [],
      charter: load(charter, CHARTER_STREAM),
      membership: load(membership, memberStream(actor)),
      isKnown:
        command instanceof ObjectToRoll &&
        (command.says === 'not-entitled' || (await hasAnyWayToVote(command.person, load))),
    };
  },
};

@CommandHandler(LayOpenRoll)
export class LayOpenRollHandler extends DeciderHandler(objectionDecider, LayOpenRoll, objectionStreams) {}

@CommandHandler(ObjectToRoll)
export class ObjectToRollHandler extends DeciderHandler(objectionDecider, ObjectToRoll, objectionStreams) {}

@CommandHandler(FindOnObjection)
export class FindOnObjectionHandler extends DeciderHandler(objectionDecider, FindOnObjection, objectionStreams) {}
