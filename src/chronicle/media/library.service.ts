// Serves and withdraws media. It always reads the current state, so a withdrawn medium is hidden at past positions too.
import type { Readable } from 'node:stream';
import { Injectable, Logger, type OnApplicationBootstrap } from '@nestjs/common';
import { readCommunity, communityView, publicityOf } from '#community';
import { Commands, NOBODY, ServiceClock, Views, type Acknowledgement, type Acting } from '#http';
import { instantOf, type Viewer } from '#kernel';
import { PRESENT, PublishedFiles, type ByteRange } from '#runtime';
import { resolveMediumForReader, type ShownMedium } from './media.queries.ts';
import { mediaView } from './media.view.ts';
import type { WithdrawMedium } from './medium.commands.ts';
import { throwStoreUnavailable } from './rejections.ts';
import { mayWrite } from './writers.ts';

@Injectable()
export class MediaLibrary implements OnApplicationBootstrap {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly clock: ServiceClock,
    private readonly files: PublishedFiles,
  ) {}

  /** Deletes any files of withdrawn media that a crash or a restore has left behind. */
  onApplicationBootstrap(): void {
    void this.removeWithdrawn().catch((error: unknown) => new Logger(MediaLibrary.name).warn(String(error)));
  }

  /**
   * Looks up media, returning an entry for every id. Pass `PUBLIC` as the viewer for anything that is shared or
   * exported.
   */
  async find(media: readonly string[], viewer: Viewer): Promise<ReadonlyMap<string, ShownMedium>> {
    if (media.length === 0) return new Map();
    const resolveMedium = await this.resolverFor(viewer);
    return new Map(media.map((medium) => [medium, resolveMedium(medium)]));
  }

  async findOne(medium: string, viewer: Viewer): Promise<ShownMedium> {
    return (await this.resolverFor(viewer))(medium);
  }

  private async resolverFor(viewer: Viewer): Promise<(medium: string) => ShownMedium> {
    const [{ tables }, { tables: people }] = await Promise.all([
      this.views.read(mediaView, PRESENT),
      this.views.read(communityView, PRESENT),
    ]);
    const looking = {
      isWriter: mayWrite({ people, viewer }),
      arePicturesPublic: publicityOf(readCommunity(people)).pictures,
      now: instantOf(this.clock.now()),
    };
    return (medium) =>
      // Ask the file store too: it knows of a withdrawal even if the view lags or the log was restored from an earlier
      // backup.
      tables.medium.get(medium) && this.files.isRemoved(medium)
        ? { medium, state: 'withdrawn' }
        : resolveMediumForReader(tables, medium, looking);
  }

  /**
   * Call this only for a medium that `find` reports as available.
   * @throws Rejection MediaStoreUnavailable
   */
  openFile(medium: string, range?: ByteRange): Promise<Readable> {
    return this.files.read(medium, range).catch(throwStoreUnavailable);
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

  private async removeWithdrawn(): Promise<void> {
    const { tables } = await this.views.read(mediaView, PRESENT);
    const withdrawn = Array.from(tables.medium.scan({ isWithdrawn: true }), ({ key }) => key);
    for (const medium of withdrawn) await this.files.remove(medium);
  }
}
