import { Controller, Get, Post } from '@nestjs/common';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  Reading,
  Rejects,
  rowOf,
  Viewing,
  Views,
} from '#http';
import { toPageOptions, readVisiblePage } from '#runtime';
import { membersAnd } from '../lot-state/lot.events.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { RegisterPlace } from './place.commands.ts';

const placeRow = rowOf(materialCustodyView.tables.place, {
  formerNames: { type: 'array', items: { type: 'string' }, description: 'Its earlier names, oldest first.' },
  key: { format: 'uuid', description: 'The place’s id.' },
  name: { description: 'What people call the place.' },
  party: { description: 'Id of the party whose place it is.' },
});

@Controller('places')
export class PlaceController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes('Add a place', 'For keepers, stewards and anyone acting for the party whose place it is.')
  @Creates()
  @Rejects('MayNotAddPlace', 'InAnotherName', 'CannotHold')
  register(@Command(RegisterPlace) command: RegisterPlace, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List the places where material is kept', 'Members see them all. Others see their own.')
  @Answers('Place', placeRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const readPlacePage = (later?: string) => tables.place.list(toPageOptions({ after: cursor, limit }, later));
    return answer(
      position,
      readVisiblePage(viewer, ({ party }) => membersAnd(party), readPlacePage),
    );
  }
}
