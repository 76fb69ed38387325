// The API route that lists thefts.
import { Controller, Get } from '@nestjs/common';
import {
  answer,
  Answers,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  quantity,
  Reading,
  rowOf,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { listThefts } from './heaps.queries.ts';
import { heapsView } from './heaps.view.ts';

const theftRow = rowOf(heapsView.tables.theft, {
  key: { description: 'The ids of the lot and its owner, separated by a space.' },
  owner: 'Id of the party that still owns what was taken.',
  custodian: 'Id of the party it was taken from.',
  reason: 'What happened.',
  by: 'Id of the person who recorded it.',
  at: 'When it was taken.',
  taken: quantity('How much was taken.'),
  missing: quantity('How much has not been recovered.'),
});

@Controller('thefts')
export class TheftController {
  constructor(private readonly views: Views) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List thefts of material',
    'Newest first. Members see them all. Others see thefts of what they owned or held.',
  )
  @Answers('Theft', theftRow, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) { cursor, limit }: Paging, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(heapsView, at);
    return answer(position, listThefts(tables, viewer, { after: cursor, limit }));
  }
}
