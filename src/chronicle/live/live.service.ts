// Builds the public version of a live page. A page with a delay is read from the log as it was that many minutes
// earlier.
import { hash } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { readCommunity, communityView, PUBLIC, publicityOf } from '#community';
import { gatheringsView } from '#defence/gatherings';
import { LogReader, Views } from '#http';
import { incidentsView } from '#defence/incidents';
import { after, msOf, type Instant, type Viewer } from '#kernel';
import type { ShownMedium } from '../media/index.ts';
import { MediaLibrary } from '../media/library.service.ts';
import { mapPage, PRESENT, toPageOptions, type Page, type RequestedPage } from '#runtime';
import type { ReadView } from '#runtime';
import { computeLiveFigures, type LiveFigures } from './figures.ts';
import type { LiveOccasion } from './live.events.ts';
import { liveView } from './live.view.ts';
import { liveRejections } from './rejections.ts';
import { findQuietEnd } from './quiet.ts';

/** A page is `starting` until it has been open for as long as its delay. */
export const LIVE_STATES = ['starting', 'on', 'ended'] as const;

export interface LiveHeading {
  readonly key: string;
  readonly occasion: LiveOccasion;
  /** The gathering's title. Null for an incident, whose title would reveal its location. */
  readonly title: string | null;
  /** Whether its gathering is cancelled. */
  readonly isCancelled: boolean;
  readonly state: (typeof LIVE_STATES)[number];
  readonly sentence: string | null;
  readonly delayMinutes: number;
}

export interface LiveLine {
  readonly key: string;
  readonly at: Instant;
  readonly text: string | null;
  readonly medium: ShownMedium | null;
}

export interface LiveReport extends LiveHeading {
  readonly figures: LiveFigures | null;
  /** Newest first. */
  readonly lines: Page<LiveLine>;
  /** A hash that changes whenever any other field does. */
  readonly edition: string;
}

/** The log position and time to read at. A page's `Visit` fits this type. */
interface Moment {
  readonly position: number;
  readonly now: Instant;
}

interface DelayedPage {
  readonly heading: LiveHeading;
  /** The last log position that the public may see, given the delay. */
  readonly position: number;
  /** The log position up to which figures are counted. It equals `position`, unless the live page was ended earlier. */
  readonly countedTo: number;
}

const MINUTE = 60_000;
const LINES_SHOWN = 30;

@Injectable()
export class LiveReports {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly library: MediaLibrary,
  ) {}

  /** Lists live pages, the most recently opened first, excluding those that are still starting. */
  async list(moment: Moment, asked: RequestedPage = {}): Promise<Page<LiveHeading>> {
    const { page } = await this.viewReaderAt(moment.position)(liveView);
    const opened = page.list({ order: 'newest', ...toPageOptions(asked) });
    const released = await Promise.all(opened.rows.map(({ key }) => this.applyDelay(key, moment)));
    return { ...opened, rows: released.map(({ heading }) => heading).filter(({ state }) => state !== 'starting') };
  }

  /** @throws Rejection NoSuchLivePage */
  async buildReport(page: string, moment: Moment, asked: RequestedPage = {}): Promise<LiveReport> {
    const released = await this.applyDelay(page, moment);
    const [figures, lines] = await Promise.all([
      this.computePublicFigures(released),
      this.listLines(page, released.position, PUBLIC, asked),
    ]);
    const shown = { ...released.heading, figures, lines };
    return { ...shown, edition: hash('sha256', JSON.stringify(shown), 'base64url').slice(0, 16) };
  }

  /**
   * The lines (posts) of a live page up to `position`, without applying the delay. A line that was taken down is hidden
   * even when reading a past position.
   */
  async listLines(
    page: string,
    position: number,
    viewer: Viewer,
    { limit = LINES_SHOWN, ...asked }: RequestedPage,
  ): Promise<Page<LiveLine>> {
    const then = await this.viewReaderAt(position)(liveView);
    const { tables: today } = await this.views.read(liveView, PRESENT);
    const posted = then.line.list({ where: { page }, order: 'newest', ...toPageOptions({ ...asked, limit }) });
    const rows = posted.rows.filter(({ key }) => today.line.get(key)?.isUp);
    const media = await this.library.find(
      rows.flatMap(({ medium }) => medium ?? []),
      viewer,
    );
    return mapPage({ ...posted, rows }, ({ key, at, text, medium }) => ({
      key,
      at,
      text,
      medium: medium === null ? null : (media.get(medium) ?? null),
    }));
  }

  private viewReaderAt(position: number): ReadView {
    return async (view) => (await this.views.read(view, { asOf: position, waitFor: position })).tables;
  }

  private async applyDelay(key: string, moment: Moment): Promise<DelayedPage> {
    const written = (await this.viewReaderAt(moment.position)(liveView)).page.get(key);
    if (!written) throw liveRejections.NoSuchLivePage();
    const { occasion, delayMinutes } = written;
    const delayed = delayMinutes === 0 ? Infinity : this.log.positionAt(msOf(moment.now) - delayMinutes * MINUTE);
    const position = Math.min(moment.position, delayed);
    const row = (await this.viewReaderAt(position)(liveView)).page.get(key);
    const gathering = (await this.viewReaderAt(moment.position)(gatheringsView)).gathering.get(key);
    const quietEnd = row?.isOn
      ? await findQuietEnd(row, this.viewReaderAt(position), after(moment.now, { minutes: -delayMinutes }))
      : undefined;
    const state = !row ? 'starting' : row.isOn && !quietEnd ? 'on' : 'ended';
    const about = {
      occasion,
      title: gathering?.title ?? null,
      isCancelled: typeof gathering?.cancelledBecause === 'string',
    };
    const lastCounted = quietEnd ? Math.min(position, this.log.positionAt(msOf(quietEnd))) : position;
    return {
      heading: { key, ...about, state, sentence: row?.sentence ?? null, delayMinutes },
      position,
      countedTo: row?.isOn === false ? row.since : lastCounted,
    };
  }

  /** Figures are shown only if the current charter makes totals public, even when reading a past position. */
  private async computePublicFigures({ heading: { key, state }, countedTo }: DelayedPage): Promise<LiveFigures | null> {
    const { tables: people } = await this.views.read(communityView, PRESENT);
    if (state === 'starting' || !publicityOf(readCommunity(people)).totals) return null;
    const end = this.viewReaderAt(countedTo);
    const from =
      (await end(gatheringsView)).gathering.get(key)?.startsAt ??
      (await end(incidentsView)).incident.get(key)?.openedAt;
    if (from === undefined) return null;
    const start = Math.min(countedTo, this.log.positionAt(msOf(from) - 1));
    return computeLiveFigures(key, from, this.viewReaderAt(start), end);
  }
}
