// Routes that correct mistakes about parties.
import { Controller, Post, Put } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { JoinParty, KeepPartyApart, RenameParty, RetireParty } from './party.commands.ts';

@Controller('parties')
export class PartyCorrectionController {
  constructor(private readonly commands: Commands) {}

  @Put(':party/name')
  @ForLinkedPersons()
  @Describes(
    'Correct a party’s name',
    'For stewards; keepers can correct an outsider’s name too. If a protocol in force names the party, one ' +
      'steward proposes the name and it takes effect when another sends the same name. Sending the current name ' +
      'cancels the proposed change.',
  )
  @Rejects('PartyNotRegistered', 'StewardRequired', 'PartyRetired', 'NameUnchanged', 'AnotherSteward')
  rename(@Command(RenameParty) command: RenameParty, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':party/retirement')
  @ForLinkedPersons()
  @Describes(
    'Retire a party that was entered by mistake',
    'For stewards; keepers can retire an outsider too. The party must never have been used. It stays on record.',
  )
  @Rejects('PartyNotRegistered', 'StewardRequired', 'PartyRetired', 'PartyInUse', 'PartyStillTied')
  retire(@Command(RetireParty) command: RetireParty, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':party/joining')
  @ForLinkedPersons()
  @Describes(
    'Join a party’s second entry to the first',
    'One steward proposes it, and it takes effect when another sends the same request. The double is retired, and ' +
      'its sales and takings count with those of `into`. No vote, protocol or barrier may name it, and it may have ' +
      'no representative or affiliate.',
  )
  @Rejects(
    'StewardRequired',
    'PartyNotRegistered',
    'NotJoinable',
    'PartyNamedByVote',
    'PartyHasDoubles',
    'PartyStillTied',
    'AnotherSteward',
  )
  join(@Command(JoinParty) command: JoinParty, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':party/joining/end')
  @ForLinkedPersons()
  @Describes('Discard a proposal to join two entries', 'Any steward can, until it is confirmed.')
  @Rejects('StewardRequired', 'NoJoinProposed')
  keepApart(@Command(KeepPartyApart) command: KeepPartyApart, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
