// The route that downloads a documentary, for both browsers and API clients.
import { Readable } from 'node:stream';
import { Controller, Get, Req, Res, StreamableFile } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { streamSignedZip } from '#chronicle/documentaries/bundle';
import { Answers, Describes, DownloadQueue, HourlyLimits, PathId, Public, Reading, Rejects } from '#http';
import { Proofs } from '#history/proofs/proofs.service.ts';
import { Visits } from '#web/visits.ts';
import { Documentaries } from './documentaries.service.ts';

/** The limit per IP address. It is generous because a whole school may share one address. */
const DOWNLOADS_AN_HOUR = 120;
const MAX_OPEN = 16;
const MAX_NAME_LENGTH = 60;

function toZipFileName(title: string): string {
  const words = title
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .slice(0, MAX_NAME_LENGTH)
    .match(/[a-z0-9]+/gi);
  return `${words?.join('-').toLowerCase() ?? 'documentary'}.zip`;
}

@Controller('documentaries')
export class DocumentaryDownloadController {
  /** Anybody may start one of these, so they do not share the queue of members' downloads. */
  private readonly queue = new DownloadQueue(MAX_OPEN);

  constructor(
    private readonly visits: Visits,
    private readonly documentaries: Documentaries,
    private readonly proofs: Proofs,
    private readonly limits: HourlyLimits,
  ) {}

  @Get(':documentary/zip')
  @Public()
  @Describes(
    'Download a documentary',
    'A signed zip of plain pages, in the language of `Accept-Language`. Whoever asks, it has only what a visitor may see ' +
      'today. Check it with `biolithic verify documentary`.',
  )
  @Answers({ type: 'string', format: 'binary' }, 'one', { mediaType: 'application/zip' })
  @Rejects('NoSuchDocumentary', 'DocumentaryTooLarge', 'PeriodTooLong', 'TooManyDownloads')
  async zip(
    @PathId('documentary', 'The documentary’s id.') _id: string,
    @Reading() _at: Reading,
    @Req() request: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    const visit = (await this.visits.begin(request)).asVisitor();
    const copy = await this.documentaries.loadFromPath(visit);
    const files = await this.queue.make(request.ip, reply.raw, async ({ takeTurn }) => {
      await takeTurn();
      this.limits.take('documentary', request, DOWNLOADS_AN_HOUR);
      return this.documentaries.listDownloadFiles(copy);
    });
    // Skip the zip for HEAD requests. Fastify would still read all of it, long after the download's place was released.
    const isWanted = !reply.raw.destroyed && request.method !== 'HEAD';
    const zip = isWanted ? streamSignedZip(files, (text) => this.proofs.signText(text)) : Readable.from([]);
    void reply.headers({ 'cache-control': 'no-store', 'biolithic-position': String(visit.position) });
    return new StreamableFile(zip, {
      type: 'application/zip',
      disposition: `attachment; filename="${toZipFileName(copy.documentary.title)}"`,
    });
  }
}
