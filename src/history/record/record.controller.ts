// The route that searches the log by subject, person and time.
import { Controller, Get } from '@nestjs/common';
import { IsUUID, Matches } from 'class-validator';
import {
  answer,
  Answers,
  Describes,
  Listing,
  LogReader,
  Paging,
  Public,
  FEED_EVENT,
  Reading,
  Rejects,
  Viewing,
  Views,
} from '#http';
import { EventCatalogue, instantOf, msOf, type Viewer } from '#kernel';
import { cursorRejections } from '#runtime';
import { Doc, IsInstant, Optional } from '#validation';
import { RecordReader } from './record.service.ts';
import { recordView } from './record.view.ts';
import { SUBJECT_PATTERN } from './subjects.ts';

class RecordFilter extends Paging {
  @Doc(
    'Only events that mention this id, `protocol:CODE` or `material:CODE`. A proposal’s id finds its ballots too, and `charter` finds what set the charter’s text and settings.',
  )
  @Optional()
  @Matches(SUBJECT_PATTERN, { message: 'about must be an id, charter, protocol:CODE or material:CODE' })
  readonly about?: string;

  @Doc('Only what the person with this id did.')
  @Optional()
  @IsUUID()
  readonly by?: string;

  @Doc('Only events recorded at this time or later.')
  @Optional()
  @IsInstant()
  readonly from?: string;

  @Doc('Only events recorded at this time or earlier.')
  @Optional()
  @IsInstant()
  readonly to?: string;
}

const PAGE = 50;

/**
 * The log position at which the next page starts. The cursor is just the position of the previous page's last row, so
 * it reveals nothing that the reader has not seen.
 */
function positionBefore(cursor: string): number {
  if (!/^[1-9]\d{0,14}$/.test(cursor)) throw cursorRejections.InvalidCursor();
  return Number(cursor) - 1;
}

@Controller('record')
export class RecordController {
  constructor(
    private readonly record: RecordReader,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly catalogue: EventCatalogue,
  ) {}

  @Get()
  @Public()
  @Describes(
    'List the events on record, by subject, person or time',
    'The events you may see, newest first. Sign-ins, tokens, mail and the service’s own bookkeeping are left ' +
      'out; `/events` has them.',
  )
  @Answers('RecordEntry', FEED_EVENT, 'page')
  @Rejects('InvalidCursor')
  async list(@Reading() at: Reading, @Listing(RecordFilter) filter: RecordFilter, @Viewing() viewer: Viewer) {
    const { about, by, from, to, cursor, limit = PAGE } = filter;
    const { position } = await this.views.read(recordView, at);
    const upTo = Math.min(
      position,
      to === undefined ? position : this.log.positionAt(msOf(to)),
      cursor === undefined ? position : positionBefore(cursor),
    );
    const after = from === undefined ? 0 : this.log.positionAt(msOf(from) - 1);
    const { entries, before } = await this.record.readPage(viewer, { about, by, after, upTo, limit, eachBallot: true });
    const rows = entries.map((event) => ({
      ...event,
      type: this.catalogue.publishedNameOf(event.type),
      time: instantOf(event.time),
    }));
    return answer(position, { rows, ...(before !== undefined && { next: String(before) }) });
  }
}
