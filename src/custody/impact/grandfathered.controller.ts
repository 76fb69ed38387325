// The API route that lists grandfathered holdings.
import { Controller, Get } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import type { Viewer } from '#kernel';
import { Answers, Describes, ForLinkedPersons, Listing, Paging, Reading, Viewing, Views, answer, rowOf } from '#http';
import { grandfatheredView, listGrandfatheredHoldings } from './grandfathered.view.ts';
import { HELD_AS } from './grandfathering.ts';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';
import { Doc, Optional } from '#validation';

class GrandfatheredListing extends Paging {
  @Doc('Only holdings affected by the protocol with this code.')
  @Optional()
  @IsMaterialCode()
  readonly protocol?: string;

  @Doc('Only holdings of the party with this id.')
  @Optional()
  @IsUUID()
  readonly party?: string;

  @Doc('Only holdings of the lot with this id.')
  @Optional()
  @IsUUID()
  readonly lot?: string;
}

const row = rowOf(grandfatheredView.tables.holding, {
  as: { enum: HELD_AS, description: 'Whether the party owned the lot, held it, or both.' },
  clauses: {
    type: 'array',
    items: { type: 'string' },
    description: 'Ids of the clauses that would have forbidden it.',
  },
  enactedAt: { minimum: 1, description: 'The log position at which the protocol was enacted.' },
  charterRevision: 'The charter revision that brought the text into force.',
  key: 'A unique key for this row.',
});

@Controller('grandfathered-holdings')
export class GrandfatheredController {
  constructor(private readonly views: Views) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List holdings that predate a protocol forbidding them',
    'Members see them all. Others see those of the parties they represent.',
  )
  @Answers('GrandfatheredHolding', row, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(GrandfatheredListing) { cursor, ...filter }: GrandfatheredListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(grandfatheredView, at);
    return answer(position, listGrandfatheredHoldings(tables, viewer, { ...filter, after: cursor }));
  }
}
