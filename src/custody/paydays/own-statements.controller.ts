// The route by which members, and those who were members, read their own statements.
import { Controller, Get } from '@nestjs/common';
import type { Somebody } from '#community';
import { answer, Answers, Describes, ForLinkedPersons, Listing, Paging, Reading, Viewing, Views } from '#http';
import { toListOptions } from '#runtime';
import { listOwnStatements } from './own-statements.ts';
import { OWN_STATEMENT } from './paydays.schemas.ts';
import { paydaysView } from './paydays.view.ts';

@Controller('my-page')
export class OwnStatementsController {
  constructor(private readonly views: Views) {}

  @Get('statements')
  @ForLinkedPersons()
  @Describes(
    'List your statements',
    'The newest first, with those of paydays that were struck out. You keep them if you leave, or are suspended or expelled.',
  )
  @Answers('OwnStatement', OWN_STATEMENT, 'page')
  async list(@Reading() at: Reading, @Listing(Paging) paging: Paging, @Viewing() viewer: Somebody) {
    const { position, tables } = await this.views.read(paydaysView, at);
    return answer(position, listOwnStatements(tables, viewer.person, toListOptions(paging)));
  }
}
