// Serves a person's data as a page, which is what a shared phone gets instead of the file.
import { Controller } from '@nestjs/common';
import { actsView } from '#community';
import { recordView } from '#history/record';
import { LogReader, Secrets, SeeOther, type Html } from '#http';
import { EventCatalogue } from '#kernel';
import { scanOwnEntries } from '#personal/erasure/own-data.ts';
import { CommandExecutor } from '#runtime';
import { Pages } from '#web/pages.ts';
import { isKnownReader, redirectPathForUnknownReader } from '#web/pages/community/people/way-in.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { OwnDataPage } from './own-data.page.tsx';

const ENTRIES_PER_PAGE = 50;

@Controller('my-page/data')
export class OwnDataPages {
  constructor(
    private readonly pages: Pages,
    private readonly log: LogReader,
    private readonly catalogue: EventCatalogue,
    private readonly secrets: Secrets,
    private readonly executor: CommandExecutor,
  ) {}

  @Page('entries')
  async entries(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!isKnownReader(visit)) return new SeeOther(redirectPathForUnknownReader(visit));
    // Only a lock closes this page.
    if (!visit.phone) return new SeeOther('/my-page');
    const { log, catalogue, secrets } = this;
    const { folds } = this.executor;
    const { viewer, position, query } = visit;
    const [acts, record] = await Promise.all([visit.read(actsView), visit.read(recordView)]);
    const after = Math.min(Math.max(0, Math.trunc(Number(query['cursor'])) || 0), position);
    const found = scanOwnEntries(viewer, { log, catalogue, folds, secrets, acts, record, position }, after)
      .take(ENTRIES_PER_PAGE + 1)
      .toArray();
    const entries = found.slice(0, ENTRIES_PER_PAGE);
    const next = found.length > entries.length ? entries.at(-1)?.position : undefined;
    return this.pages.show(visit, {
      title: visit.words.phone.ownData.title,
      main: OwnDataPage({ visit, entries, next }),
    });
  }
}
