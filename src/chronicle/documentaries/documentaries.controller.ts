// Routes for documentaries. The download consists of rendered pages, so its route lives with the pages.
import { Controller, Delete, Get, Post, Put } from '@nestjs/common';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  objectOf,
  Paging,
  PathId,
  Public,
  Reading,
  Rejects,
  rowOf,
  timeDependentAnswer,
  Views,
} from '#http';
import { listDocumentaries, documentaryById } from './documentaries.queries.ts';
import { documentariesView, type Restatement } from './documentaries.view.ts';
import {
  ChangeDocumentary,
  PublishDocumentary,
  WithdrawDocumentary,
  RestateDocumentary,
} from './documentary.commands.ts';
import type { Period } from './documentary.events.ts';

const period = objectOf<Period>({
  from: { type: 'string', format: 'date', description: 'The first day, in the community’s time zone.' },
  to: { type: 'string', format: 'date', description: 'The last day.' },
});

const documentaryRow = rowOf(documentariesView.tables.documentary, {
  key: { format: 'uuid', description: 'The documentary’s id.' },
  title: 'Its title.',
  introduction: 'Plain text for its first page; null if there is none.',
  stories: { type: 'array', items: { type: 'string', format: 'uuid' }, description: 'Ids of its stories, in order.' },
  period: { anyOf: [period, { type: 'null' }], description: 'The period that it reports on; null if there is none.' },
  figuresAsOf:
    'The log position at which it was last restated, or its period set. Its figures are those of `/dashboard` at that position, or at ' +
    'the end of the period if that is later. Null without a period, and for an older report that counts entries ' +
    'when they were recorded.',
  isGross: 'Whether its report shows `received` and `passedOn`. Reports from before 1.1 show `wentOut` instead.',
  saysProposed:
    'Whether its report titles a vote about a person as only proposed, unless it was carried out. Reports from before 3.0 do not.',
  publishedAt: 'When it was published.',
  changedAt: 'When it was last changed; null if it never was.',
  restatements: {
    type: 'array',
    items: objectOf<Restatement>({
      position: { type: 'integer', description: 'The change’s log position. Read one less for the earlier figures.' },
      at: { type: 'string', format: 'date-time', description: 'When it was made.' },
    }),
    description: 'Each change that replaced its figures, oldest first: a restatement, or a change of its period.',
  },
});

const BAD_CONTENTS = ['NotAChronicler', 'DocumentaryEmpty', 'PeriodUnclear', 'TooManyYears', 'ChapterNotPublished'];

@Controller('documentaries')
export class DocumentariesController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Publish a documentary',
    'For chroniclers, or stewards while there is no chronicler. It needs stories, a period to report on, or both.',
  )
  @Creates()
  @Rejects(...BAD_CONTENTS)
  publish(@Command(PublishDocumentary) command: PublishDocumentary, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Put(':documentary')
  @ForLinkedPersons()
  @Describes(
    'Change a documentary',
    'Replaces its title, introduction, stories and period. Its figures change only with the period.',
  )
  @Rejects('NoSuchDocumentary', ...BAD_CONTENTS)
  change(@Command(ChangeDocumentary) command: ChangeDocumentary, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':documentary/restatement')
  @ForLinkedPersons()
  @Describes(
    'Restate a documentary',
    'Gives its report the figures that the books have now for its period. It is marked as restated, and the earlier ' +
      'figures stay readable. `/movements` with `after` and `to` lists what has changed them.',
  )
  @Rejects('NoSuchDocumentary', 'NotAChronicler', 'NothingToRestate')
  restate(@Command(RestateDocumentary) command: RestateDocumentary, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':documentary')
  @ForLinkedPersons()
  @Describes('Withdraw a documentary', 'It disappears even from reads with `asOf`. Its stories stay published.')
  @Rejects('NoSuchDocumentary', 'NotAChronicler')
  withdraw(@Command(WithdrawDocumentary) command: WithdrawDocumentary, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @Public()
  @Describes('List documentaries', 'Newest first.')
  @Answers('Documentary', documentaryRow, 'page')
  async list(@Reading() at: Reading, @Listing() { cursor, limit }: Paging) {
    const { position, tables } = await this.views.read(documentariesView, at);
    const present = await this.views.read(documentariesView);
    return timeDependentAnswer(position, listDocumentaries(tables, present.tables, { after: cursor, limit }));
  }

  @Get(':documentary')
  @Public()
  @Describes('Get a documentary')
  @Answers('Documentary', documentaryRow)
  @Rejects('NoSuchDocumentary')
  async one(@PathId('documentary', 'The documentary’s id.') id: string, @Reading() at: Reading) {
    const { position, tables } = await this.views.read(documentariesView, at);
    const present = await this.views.read(documentariesView);
    return timeDependentAnswer(position, documentaryById(tables, present.tables, id));
  }
}
