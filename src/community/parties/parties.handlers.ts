import { CommandHandler } from '@nestjs/cqrs';
import { DeciderHandler } from '#http';
import { handles, type StreamsOf } from '#runtime';
import { loadActorMembership, loadCharter, loadCommandInvitation } from '../people/people.context.ts';
import {
  AppointRepresentative,
  DeclareAffiliate,
  RegisterParty,
  RemoveRepresentative,
  StrikeOffAffiliate,
} from './party.commands.ts';
import { party, partyStream } from '../directory/party.ts';
import { representationDecider } from './representation.ts';

const representationStreams: StreamsOf<typeof representationDecider> = {
  stream: (command, { newId }) => partyStream('party' in command ? command.party : newId()),
  context: (command, load, act) => ({
    charter: loadCharter(load),
    membership: loadActorMembership(load, act),
    invitation: loadCommandInvitation(command, load),
    affiliate: 'affiliate' in command ? load(party, partyStream(command.affiliate)) : party.initial,
  }),
};

@CommandHandler(RegisterParty)
export class RegisterPartyHandler extends DeciderHandler(representationDecider, RegisterParty, representationStreams) {}

@CommandHandler(RemoveRepresentative)
export class RemoveRepresentativeHandler extends DeciderHandler(
  representationDecider,
  RemoveRepresentative,
  representationStreams,
) {}

@CommandHandler(DeclareAffiliate)
export class DeclareAffiliateHandler extends DeciderHandler(
  representationDecider,
  DeclareAffiliate,
  representationStreams,
) {}

@CommandHandler(StrikeOffAffiliate)
export class StrikeOffAffiliateHandler extends DeciderHandler(
  representationDecider,
  StrikeOffAffiliate,
  representationStreams,
) {}

export const serviceCommands = [handles(representationDecider, [AppointRepresentative], representationStreams)];
