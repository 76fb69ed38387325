// The route that lists who has read confidential information. People see entries about themselves, and auditors see
// all.
import { Controller, Get } from '@nestjs/common';
import { IsIn, IsUUID } from 'class-validator';
import { answer, Answers, Describes, ForLinkedPersons, Listing, Paging, Reading, rowOf, Viewing, Views } from '#http';
import { toListOptions } from '#runtime';
import { Disclosures } from './disclosures.service.ts';
import { Doc, Optional } from '#validation';
import type { Somebody } from '../directory/viewer.ts';
import { MATTERS, type DisclosedMatter } from './disclosure.ts';
import { listDisclosures, disclosuresView } from './disclosure.view.ts';

class DisclosureFilter extends Paging {
  @Doc('Only what the person with this id has read.')
  @Optional()
  @IsUUID()
  readonly reader?: string;

  @Doc('Only records about the person with this id.')
  @Optional()
  @IsUUID()
  readonly person?: string;

  @Doc('Only this kind of information.')
  @Optional()
  @IsIn(MATTERS)
  readonly matter?: DisclosedMatter;
}

const disclosureRow = rowOf(disclosuresView.tables.disclosure, {
  reader: { format: 'uuid', description: 'Id of the person who read it.' },
  matter: { enum: MATTERS, description: 'The kind of information that was read.' },
  person: { format: 'uuid', description: 'Id of the person it is about; null if it concerns everyone.' },
  at: 'When it was first read that day.',
  key: 'A unique key for this row.',
});

@Controller('disclosures')
export class DisclosureController {
  constructor(
    private readonly views: Views,
    private readonly disclosures: Disclosures,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List who has read confidential information',
    'Newest first, with one entry per day. Auditors see everything. ' +
      'Others see entries about themselves, or can ask for a `matter` that concerns everyone.',
  )
  @Answers('Disclosure', disclosureRow, 'page')
  async list(@Reading() at: Reading, @Listing(DisclosureFilter) filter: DisclosureFilter, @Viewing() viewer: Somebody) {
    if (viewer.roles.includes('auditor')) await this.disclosures.record(viewer, 'disclosures');
    const { position, tables } = await this.views.read(disclosuresView, at);
    return answer(position, listDisclosures(tables, viewer, toListOptions(filter)));
  }
}
