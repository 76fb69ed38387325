// The route by which people download their own data.
import { Readable } from 'node:stream';
import { Controller, Get, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { actsView, communityView, readPersonName, type Somebody } from '#community';
import {
  answer,
  Answers,
  Describes,
  Downloads,
  ForLinkedPersons,
  instant,
  listOf,
  LogReader,
  objectOf,
  phoneOf,
  Reading,
  Rejects,
  Secrets,
  SeeOther,
  text,
  Viewing,
  Views,
} from '#http';
import { EventCatalogue } from '#kernel';
import { recordView } from '#history/record';
import { broughtView, paydaysView, scanOwnStatements } from '#custody';
import { OWN_STATEMENT } from '#custody/paydays/paydays.schemas.ts';
import { CommandExecutor } from '#runtime';
import { writeOwnData, type OwnData, type OwnEntry, type OwnLoad } from './own-data.ts';

/** Somebody with more acts than this has a large file, of about 3 MB. */
const MAX_SMALL_ACTS = 5_000;

const ownData = objectOf<OwnData>({
  person: { type: 'string', format: 'uuid', description: 'Your id.' },
  name: { type: ['string', 'null'], description: 'Your name.' },
  entries: {
    type: 'array',
    description:
      'What you did, what was recorded about your account, and the entries that name you and that you may read. Oldest first.',
    items: objectOf<OwnEntry>({
      position: { type: 'integer', description: 'The event’s position in the log.' },
      time: { type: 'string', format: 'date-time', description: 'When it was recorded.' },
      type: { type: 'string', description: 'The event’s name, such as `ContactEntered`.' },
      by: { type: 'string', description: 'Who acted.' },
      data: {
        type: 'object',
        description: 'Its contents. If you may no longer read the event, only your own texts and ballots.',
      },
    }),
  },
  loads: listOf(
    objectOf<OwnLoad>({
      lot: text('Id of the lot that it was taken in as.'),
      material: text('The material’s code.'),
      amount: text('An exact decimal. It is 0 if the load was struck out.'),
      unit: text('The amount’s unit.'),
      at: instant('When you brought it.'),
      by: text('Id of the person who entered it.'),
    }),
    'The loads that you brought, as corrected.',
  ),
  statements: listOf(OWN_STATEMENT, 'Your statements of paydays, oldest first.'),
});

@Controller('my-page')
export class OwnDataController {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly catalogue: EventCatalogue,
    private readonly executor: CommandExecutor,
    private readonly secrets: Secrets,
    private readonly downloads: Downloads,
  ) {}

  @Get('data')
  @ForLinkedPersons()
  @Describes(
    'Download your data',
    'Your personal texts are decrypted. Those of other people, and secret ballots, are not.',
  )
  @Answers('OwnData', ownData)
  @Rejects('TooManyDownloads')
  async download(@Reading() at: Reading, @Viewing() viewer: Somebody, @Res({ passthrough: true }) reply: FastifyReply) {
    // A file would outlast the lock.
    if (phoneOf(reply.request)) return new SeeOther('/my-page/data/entries');
    const { views, log, catalogue, secrets } = this;
    const { folds } = this.executor;
    const { position, tables: acts } = await views.read(actsView, { waitFor: log.head().position, ...at });
    const then = { asOf: position, waitFor: position };
    const { tables: people } = await views.read(communityView, then);
    const { tables: record } = await views.read(recordView, then);
    const { tables: brought } = await views.read(broughtView, then);
    const { tables: paydays } = await views.read(paydaysView, then);
    const statements = scanOwnStatements(paydays, viewer.person);
    const name = readPersonName(people, viewer.person, viewer, (sealed) => secrets.open(sealed));
    // Fastify would read the whole file for a HEAD request too.
    const isWanted = reply.request.method !== 'HEAD';
    // The file has no limit, so it is written as it is read. Its turn only gives it a place among the large downloads.
    if (isWanted && acts.act.count({ person: viewer.person }) > MAX_SMALL_ACTS)
      await this.downloads.make(reply, ({ takeTurn }) => takeTurn());
    const pieces = isWanted
      ? writeOwnData(viewer, name, { log, catalogue, folds, secrets, acts, record, brought, statements, position })
      : [];
    // Once the headers are out, Fastify only breaks off the connection.
    const file = Readable.from(pieces, { objectMode: false }).on('error', (err) =>
      reply.log.error({ request: reply.request.id, err }, 'download failed'),
    );
    void reply.header('content-disposition', 'attachment; filename="my-data.json"');
    // An explicit media type makes browsers download the file instead of getting an HTML page.
    return answer(position, file, 'application/json; charset=utf-8');
  }
}
