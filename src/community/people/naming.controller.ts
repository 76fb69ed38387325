// The route that corrects a person's name.
import { Controller, Put } from '@nestjs/common';
import {
  Acting,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  LogReader,
  notFound,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { readPersonName } from '../directory/community.queries.ts';
import { communityView } from '../directory/community.view.ts';
import { CorrectName } from './naming.commands.ts';

@Controller('persons')
export class NamingController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly secrets: Secrets,
  ) {}

  @Put(':person/name')
  @ForLinkedPersons()
  @Describes(
    'Correct a person’s name',
    'You can correct your own name. A steward can also correct the name of a member who was imported from a ' +
      'register and has no account.',
  )
  @Rejects('NotFound', 'PersonNotLinked', 'NotYourName')
  async correct(@Command(CorrectName) command: CorrectName, @Acting() acting: Acting, @Viewing() viewer: Viewer) {
    const { tables } = await this.views.read(communityView, { waitFor: this.log.head().position });
    // Encrypting the name creates a key for the person, and that happens before the decider runs. So check here first
    // that the person exists and has not been erased.
    if (readPersonName(tables, command.person, viewer, (sealed) => this.secrets.open(sealed)) === null)
      notFound('person', command.person);
    return this.commands.run(command, acting);
  }
}
