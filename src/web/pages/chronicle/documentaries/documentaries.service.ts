// Reads a documentary for its pages, and gathers the files of its download.
import { Injectable } from '@nestjs/common';
import type { VNode } from 'preact';
import { dayOf } from '#kernel';
import { nextStep } from '#runtime';
import { isSamePeriod } from '#chronicle/dashboards';
import type { PublishDocumentary } from '#chronicle/documentaries/documentary.commands.ts';
import { RECORD, textFile, type BundledFile } from '#chronicle/documentaries/bundle';
import {
  documentariesView,
  documentaryById,
  documentaryRejections,
  MAX_MEDIA,
  type DocumentaryRow,
} from '#chronicle/documentaries';
import { createPositionTimeLookup, readAssetBytes, LogReader, PublicUrl, Views } from '#http';
import { mediaExtensionOf, type AvailableMedium } from '#chronicle/media';
import { MediaLibrary } from '#chronicle/media/library.service.ts';
import { Proofs } from '#history/proofs/proofs.service.ts';
import { readStories, type PublishedStory } from '#chronicle/stories';
import { StoryResolver, type Resolved } from '#chronicle/stories/story-resolver.service.ts';
import { renderStoryBody } from '../stories/story.tsx';
import type { Visit } from '#web/visit.ts';
import { FONT_FILES } from '#web/kit/fonts.ts';
import {
  chapterFileName,
  CHECK_PAGE,
  VerificationHelpPage,
  renderOfflinePage,
  FIRST_PAGE,
  OfflineFirstPage,
  REPORT_PAGE,
  type OfflineCopy,
  type CopyPage,
} from './copy.page.tsx';
import { ReportPreview } from './preview.page.tsx';
import { buildBundleRecord } from './record.ts';
import { ReportPage } from './report.page.tsx';
import { buildPeriodReport, type Report } from './report.ts';
import { renderReportNotes } from './notes.tsx';

const STYLE = ['style.css', ...FONT_FILES, 'font-licence.txt'];

const mediumFilePath = ({ medium, mediaType }: AvailableMedium): string =>
  `media/${medium}.${mediaExtensionOf(mediaType)}`;

const availableMediaOf = ({ media }: Resolved<PublishedStory>): AvailableMedium[] =>
  media.filter((one) => one.state === 'available');

const bundleStyleAsset = (name: string): BundledFile => ({
  path: `style/${name}`,
  async *content() {
    yield await readAssetBytes(name);
  },
});

@Injectable()
export class Documentaries {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly teller: StoryResolver,
    private readonly library: MediaLibrary,
    private readonly proofs: Proofs,
    private readonly site: PublicUrl,
  ) {}

  /**
   * Reads the view as it is now. Pages that show a past moment need this to hide documentaries that were withdrawn
   * later.
   */
  async currentTables() {
    return (await this.views.read(documentariesView, { waitFor: this.log.head().position })).tables;
  }

  /**
   * Loads the documentary in the request's path.
   * @throws Rejection NoSuchDocumentary
   */
  async loadFromPath(visit: Visit): Promise<OfflineCopy> {
    const tables = await visit.read(documentariesView);
    const stories = await readStories(visit.asVisitor());
    const documentary = documentaryById(tables, await this.currentTables(), visit.params['documentary'] ?? '');
    const chapters = documentary.stories.flatMap((id) => stories.get(id) ?? []);
    const withdrawnAt = documentary.stories.flatMap((id) => stories.findWithdrawal(id)?.at ?? []);
    return { visit, documentary, chapters, withdrawnAt, site: this.site.url };
  }

  /**
   * Undefined for a documentary without a period.
   * @throws Rejection PeriodTooLong
   */
  async buildReport(
    visit: Visit,
    { period, figuresAsOf, since, isGross, saysProposed }: DocumentaryRow,
  ): Promise<Report | undefined> {
    const dayAt = (position: number) => dayOf(createPositionTimeLookup(this.log)(position), visit.say.timeZone);
    const published = figuresAsOf === null ? undefined : { position: figuresAsOf, day: dayAt(figuresAsOf) };
    return period
      ? buildPeriodReport(visit, period, { published, publishedAt: figuresAsOf ?? since, isGross, saysProposed })
      : undefined;
  }

  /**
   * Shows what would be published. A documentary that keeps its period keeps its figures.
   * @throws Rejection PeriodTooLong
   */
  async renderPreview(visit: Visit, typed: PublishDocumentary, before?: DocumentaryRow): Promise<VNode> {
    const { from, to, stories = [] } = typed;
    const period = from && to ? { from, to } : undefined;
    const now = { position: visit.position, day: dayOf(visit.say.now, visit.say.timeZone) };
    const report =
      period && before && isSamePeriod(period, before.period)
        ? await this.buildReport(visit, before)
        : period &&
          (await buildPeriodReport(visit, period, {
            published: now,
            publishedAt: now.position,
            isGross: true,
            saysProposed: true,
          }));
    const published = await readStories(visit);
    return ReportPreview({
      visit,
      typed,
      report,
      chapters: stories.flatMap((id) => published.get(id) ?? []),
    });
  }

  /**
   * Lists the download's files. Media files are opened only when the zip reaches them.
   * @throws Rejection PeriodTooLong, DocumentaryTooLarge
   */
  async listDownloadFiles(copy: OfflineCopy): Promise<BundledFile[]> {
    const { visit, documentary, site } = copy;
    const words = visit.words.documentaries;
    const toAbsoluteUrl = (path: string): string => site + path;
    const chapters: Resolved<PublishedStory>[] = [];
    const pages: CopyPage[] = [{ path: FIRST_PAGE, title: documentary.title, main: OfflineFirstPage(copy) }];
    for (const [index, story] of copy.chapters.entries()) {
      const told = await this.teller.resolve(story, visit.position, visit.say.language);
      const paths = new Map(availableMediaOf(told).map((one) => [one.medium, mediumFilePath(one)]));
      const main = await renderStoryBody(visit, told, {
        link: toAbsoluteUrl,
        file: (medium) => paths.get(medium) ?? '',
      });
      chapters.push(told);
      pages.push({ path: chapterFileName(index), title: story.title, main });
      await nextStep();
    }
    const report = await this.buildReport(visit, documentary);
    if (report)
      pages.push({
        path: REPORT_PAGE,
        title: words.report.title,
        main: ReportPage({
          visit,
          report,
          link: toAbsoluteUrl,
          notes: await renderReportNotes(visit, documentary, await this.currentTables(), site),
        }),
      });
    pages.push({ path: CHECK_PAGE, title: words.copy.check, main: VerificationHelpPage(copy) });

    const files: BundledFile[] = [];
    for (const [index, page] of pages.entries()) {
      files.push(textFile(page.path, renderOfflinePage(copy, page, pages[index + 1])));
      await nextStep();
    }
    const media = this.listMediaFiles(chapters);
    const record = await buildBundleRecord(copy, chapters, report, (shown) =>
      this.proofs.createExcerpt(shown, visit.position),
    );
    return [
      ...files,
      ...STYLE.map(bundleStyleAsset),
      ...media,
      textFile(RECORD, `${JSON.stringify(record, null, 1)}\n`),
    ];
  }

  /** If a medium is withdrawn before the zip reaches it, its file is gone and the download is aborted. */
  private listMediaFiles(chapters: readonly Resolved<PublishedStory>[]): BundledFile[] {
    const byPath = new Map(chapters.flatMap(availableMediaOf).map((one) => [mediumFilePath(one), one]));
    const bytes = [...byPath.values()].reduce((sum, { size }) => sum + size, 0);
    if (bytes > MAX_MEDIA) throw documentaryRejections.DocumentaryTooLarge();
    const { library } = this;
    return [...byPath].map(([path, { medium }]) => ({
      path,
      async *content() {
        yield* await library.openFile(medium);
      },
    }));
  }
}
