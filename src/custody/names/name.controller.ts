// API routes for correcting names and sources.
import { Controller, Put } from '@nestjs/common';
import { Acting, Command, Commands, Describes, ForLinkedPersons, Rejects } from '#http';
import { CorrectSource, RenameMaterial, RenamePlace } from './name.commands.ts';

@Controller()
export class CustodyNamesController {
  constructor(private readonly commands: Commands) {}

  @Put('materials/:material/name')
  @ForLinkedPersons()
  @Describes(
    'Correct a material’s name',
    'For keepers and stewards. If a protocol in force names the material, a steward proposes the name and ' +
      'another steward sends the same name again. Sending the current name cancels the proposed change.',
  )
  @Rejects('MayNotRename', 'NotInTheCatalogue', 'StewardRequired', 'AnotherSteward', 'NameUnchanged', 'NameTaken')
  renameMaterial(@Command(RenameMaterial) command: RenameMaterial, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('places/:place/name')
  @ForLinkedPersons()
  @Describes(
    'Correct a place’s name',
    'For keepers, stewards and anyone acting for the party whose place it is. Earlier entries keep the name that they were made with.',
  )
  @Rejects('NoSuchPlace', 'MayNotRename', 'NameUnchanged', 'NameTaken')
  renamePlace(@Command(RenamePlace) command: RenamePlace, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put('lots/:lot/source')
  @ForLinkedPersons()
  @Describes(
    'Correct a load’s source',
    'For keepers and the person who entered it. Parts that were split off get the new source too.',
  )
  @Rejects('MayNotCorrectSource', 'NotALoad', 'NameUnchanged')
  correctSource(@Command(CorrectSource) command: CorrectSource, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }
}
