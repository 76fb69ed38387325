// Routes for adding, reading and withdrawing pictures, sound and film.
import { Controller, Get, Post, Put, Req, Res, StreamableFile } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { communityView } from '#community';
import {
  Acting,
  Answers,
  Command,
  Commands,
  Describes,
  FileContent,
  ForCrowds,
  ForLinkedPersons,
  PathId,
  Public,
  PublicUrl,
  Reading,
  Rejects,
  Secrets,
  TakesFile,
  timeDependentAnswer,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { mediaExtensionOf, withdrawalPath } from './addresses.ts';
import { parseRange } from './byte-range.ts';
import { MediaLibrary } from './library.service.ts';
import { requireAvailable } from './media.queries.ts';
import { addedMedium, availableMedium } from './media.schemas.ts';
import { mediaView } from './media.view.ts';
import { DescribeMedium, WithdrawMedium } from './medium.commands.ts';
import { mediaRejections } from './rejections.ts';
import { MediaUploads } from './uploads.service.ts';
import { mayWrite } from './writers.ts';

const MediumIdParam = () => PathId('medium', 'The SHA-256 hash of the published file, in hex.');

@Controller('media')
export class MediaController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
    private readonly library: MediaLibrary,
    private readonly uploads: MediaUploads,
  ) {}

  @Post()
  @ForLinkedPersons()
  @TakesFile()
  @Describes(
    'Upload a picture, sound recording or film',
    'For chroniclers. Send the file as the body. A picture is turned upright, scaled and stripped of its ' +
      'metadata. Sound and film are not converted. Nothing is public until a story or a live page shows it. Next, ' +
      'describe it with `PUT /media/{medium}/description`.',
  )
  @Answers('UploadedMedium', addedMedium)
  @Rejects(
    'NotAChronicler',
    'PicturesNotPublic',
    'MediumNotSupported',
    'HeicNotSupported',
    'RouteNotRemovable',
    'PictureTooLarge',
    'MediumIsWithdrawn',
    'MediaStoreUnavailable',
  )
  add(@FileContent() { content }: FileContent, @Acting() acting: Acting, @Viewing() viewer: Viewer) {
    return this.uploads.add(content, acting, viewer);
  }

  @Put(':medium/description')
  @ForLinkedPersons()
  @Describes(
    'Describe a media file, and record consent',
    'A file cannot be shown until it is described. The description and consent apply wherever it is shown.',
  )
  @Rejects('NotAChronicler', 'PicturesNotPublic', 'NoSuchMedium', 'MediumIsWithdrawn')
  describe(@Command(DescribeMedium) command: DescribeMedium, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get(':medium')
  @Public()
  @Describes(
    'Get a media file’s description',
    'A file that is now withdrawn or unpublished cannot be read with `asOf` either.',
  )
  @Answers('Medium', availableMedium)
  @Rejects('NoSuchMedium', 'MediumIsWithdrawn')
  async one(@MediumIdParam() medium: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(mediaView, at);
    const { state: _, ...shown } = requireAvailable(await this.library.findOne(medium, viewer));
    const { description, consent } = tables.medium.get(medium) ?? {};
    if (!description) throw mediaRejections.NoSuchMedium();
    const { tables: people } = await this.views.read(communityView);
    const link = mayWrite({ people, viewer }) && { withdrawal: this.site.url + withdrawalPath(this.secrets, medium) };
    // For a past position, only writers get the old description. Everybody else gets the current one, because the old
    // one may have been corrected before publication.
    return timeDependentAnswer(position, { ...shown, ...(link && { description, consent, ...link }) });
  }

  @Get(':medium/file')
  @ForCrowds()
  @Describes('Download a media file', 'Public while a published page shows it. You can ask for a single byte range.')
  @Answers({ type: 'string', format: 'binary' }, 'one', { mediaType: '*/*' })
  @Rejects('NoSuchMedium', 'MediumIsWithdrawn', 'RangeBeyondFile', 'MediaStoreUnavailable')
  async file(
    @MediumIdParam() medium: string,
    @Viewing() viewer: Viewer,
    @Req() { headers }: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile | undefined> {
    const { mediaType: type, size } = requireAvailable(await this.library.findOne(medium, viewer));
    const etag = `"${medium}"`;
    // Browsers must revalidate every time, so that they stop showing a withdrawn file.
    const caching = { etag, 'cache-control': 'private, no-cache', 'accept-ranges': 'bytes' };
    if (headers['if-none-match']?.includes(etag)) return void reply.code(304).headers(caching);
    const range = parseRange(headers.range, size);
    const content = await this.library.openFile(medium, range);
    void reply.headers(caching);
    if (range) void reply.code(206).header('content-range', `bytes ${range.start}-${range.end}/${size}`);
    const disposition = `inline; filename="${medium.slice(0, 12)}.${mediaExtensionOf(type)}"`;
    return new StreamableFile(content, { type, disposition, length: range ? range.end - range.start + 1 : size });
  }

  @Post(':medium/withdrawal/:code')
  @Public()
  @Describes('Withdraw a media file', 'For anybody with the link. The file is deleted, and cannot be published again.')
  @Rejects('NoSuchMedium', 'MediumIsWithdrawn', 'MediaStoreUnavailable')
  withdraw(@Command(WithdrawMedium) command: WithdrawMedium, @Acting() acting: Acting) {
    return this.library.withdraw(command, acting);
  }
}
