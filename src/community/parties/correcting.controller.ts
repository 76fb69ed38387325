// Routes that correct mistakes about parties.
import { Controller, Post, Put } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { RenameParty, RetireParty } from './party.commands.ts';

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
}
