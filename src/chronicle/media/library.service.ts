// Serves and withdraws media. It always reads the current state, so a withdrawn medium is hidden at past positions too.
import type { Readable } from 'node:stream';
import { Injectable } from '@nestjs/common';
import { readCommunity, communityView, publicityOf } from '#community';
import { findFirstPositionInFormat } from '#event-log';
import { Commands, LogReader, NOBODY, ServiceClock, Views, type Acknowledgement, type Acting } from '#http';
import { instantOf, type Viewer } from '#kernel';
import { PRESENT, PublishedFiles, type ByteRange } from '#runtime';
import { EarlyFilms, type Cleaning } from './early-films.service.ts';
import { resolveMediumForReader, type MediaTables, type ShownMedium } from './media.queries.ts';
import { mediaView } from './media.view.ts';
import type { WithdrawMedium } from './medium.commands.ts';
import { mediaRejections, throwStoreUnavailable } from './rejections.ts';
import { mayWrite } from './writers.ts';

const FORMAT_WITH_CLEAN_FILMS = 10;

@Injectable()
export class MediaLibrary {
  constructor(
    private readonly commands: Commands,
    private readonly log: LogReader,
    private readonly views: Views,
    private readonly clock: ServiceClock,
    private readonly files: PublishedFiles,
    private readonly earlyFilms: EarlyFilms,
  ) {}

  /**
   * Looks up media, returning an entry for every id. Pass `PUBLIC` as the viewer for anything that is shared or
   * exported.
   */
  async find(media: readonly string[], viewer: Viewer): Promise<ReadonlyMap<string, ShownMedium>> {
    if (media.length === 0) return new Map();
    const resolveMedium = await this.resolverFor(viewer);
    const shown = await Promise.all(media.map(resolveMedium));
    return new Map(shown.map((one) => [one.medium, one]));
  }

  async findOne(medium: string, viewer: Viewer): Promise<ShownMedium> {
    return (await this.resolverFor(viewer))(medium);
  }

  private async resolverFor(viewer: Viewer): Promise<(medium: string) => Promise<ShownMedium>> {
    const [{ tables }, { tables: people }] = await Promise.all([
      this.views.read(mediaView, PRESENT),
      this.views.read(communityView, PRESENT),
    ]);
    const looking = {
      isWriter: mayWrite({ people, viewer }),
      arePicturesPublic: publicityOf(readCommunity(people)).pictures,
      now: instantOf(this.clock.now()),
    };
    return async (medium) => {
      // Ask the file store too: it knows of a withdrawal even if the view lags or the log was restored from an earlier
      // backup.
      if (tables.medium.get(medium) && this.files.isRemoved(medium)) return { medium, state: 'withdrawn' };
      const shown = resolveMediumForReader(tables, medium, looking);
      if (shown.state !== 'available') return shown;
      // A file that cannot be read must not take down its page. `openFile` reports it.
      const cleaning = await this.findCleaning(tables, medium).catch(() => undefined);
      return cleaning === 'impossible' ? { medium, state: 'withheld' } : shown;
    };
  }

  /**
   * Call this only for a medium that `find` reports as available.
   * @throws Rejection MediaStoreUnavailable, NoSuchMedium
   */
  async openFile(medium: string, range?: ByteRange): Promise<Readable> {
    const { tables } = await this.views.read(mediaView);
    const cleaning = await this.findCleaning(tables, medium).catch(throwStoreUnavailable);
    if (cleaning === 'impossible') throw mediaRejections.NoSuchMedium();
    const opened =
      cleaning === 'needless' ? this.files.read(medium, range) : this.earlyFilms.open(medium, cleaning, range);
    return opened.catch(throwStoreUnavailable);
  }

  /**
   * Withdraws a medium and deletes its file. The withdrawal is recorded anonymously, even if the person is signed in.
   * @throws Rejection
   */
  async withdraw(command: WithdrawMedium, acting: Acting): Promise<Acknowledgement> {
    const done = await this.commands.run(command, acting.as(NOBODY));
    await this.files.remove(command.medium).catch(throwStoreUnavailable);
    return done;
  }

  private async findCleaning({ medium: rows }: MediaTables, medium: string): Promise<Cleaning> {
    if (rows.get(medium)?.file.kind === 'picture') return 'needless';
    const early = rows.getAt(medium, findFirstPositionInFormat(this.log, FORMAT_WITH_CLEAN_FILMS));
    return early ? this.earlyFilms.findCleaning(medium, early.file.size) : 'needless';
  }
}
