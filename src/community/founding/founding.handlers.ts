import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import type { StreamsOf } from '#runtime';
import { createInvitationCodeHasher, loadCommandInvitation } from '../people/people.context.ts';
import { person, personStream } from '../directory/person.ts';
import { CHARTER_STREAM } from '../charter/charter.ts';
import { AcceptCharter, FoundCommunity, ReplaceFounderInvitation } from './founding.commands.ts';
import { foundingDecider } from './founding.ts';

const foundingStreams: StreamsOf<typeof foundingDecider> = {
  stream: () => CHARTER_STREAM,
  context: (command, load, { actor }) => ({
    codeHashOf: createInvitationCodeHasher(load),
    person: load(person, personStream(actor)),
    isTaken: loadCommandInvitation(command, load).status === 'accepted',
  }),
};

@CommandHandler(FoundCommunity)
export class FoundCommunityHandler extends DeciderHandler(foundingDecider, FoundCommunity, foundingStreams) {}

@CommandHandler(AcceptCharter)
export class AcceptCharterHandler extends DeciderHandler(foundingDecider, AcceptCharter, foundingStreams) {}

@CommandHandler(ReplaceFounderInvitation)
export class ReplaceFounderInvitationHandler extends DeciderHandler(
  foundingDecider,
  ReplaceFounderInvitation,
  foundingStreams,
) {}
