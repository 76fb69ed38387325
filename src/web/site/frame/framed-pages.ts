// Renders a page's content inside the site's frame.
import { unlessLagging } from '#runtime';
import { Inject, Injectable, Optional } from '@nestjs/common';
import { h } from 'preact';
import { renderToString } from 'preact-render-to-string';
import { disclosureEvents } from '#community';
import { assetPath, ClockConfirmation, ClockDial, ExampleCast, Html, LogReader, PracticeCopy, Views } from '#http';
import { DateCheckBar, mayAnswerDateCheck, UnsureAlarmBar } from '../clock/date-check.tsx';
import { ExampleSignInBar } from '../example/cast.tsx';
import { PracticeBar } from '../example/practice.tsx';
import { TrialBar } from '../example/skip.tsx';
import type { Pages, Shown } from '#web/pages.ts';
import { findSkips } from '../example/waits.ts';
import { Document, type Around } from './frame.tsx';
import { OfferedTabs } from './offered-tabs.ts';
import { Core } from './strata.ts';
import { isolateRenderedTexts } from '#web/kit/isolation.ts';
import type { Visit } from '#web/visit.ts';
import { WrittenLanguage, writtenLanguageOf } from '#web/kit/written.tsx';
import { YearBar } from '../example/year.tsx';

isolateRenderedTexts();

const MAX_DISCLOSURES_OF_A_PAGE = 5;

const SHOWS_ALARMS = /^\/(incidents|phone\/alarm)/;

@Injectable()
export class FramedPages implements Pages {
  private readonly tabs = new OfferedTabs(async (view) => (await this.views.read(view)).tables);

  constructor(
    private readonly core: Core,
    private readonly views: Views,
    private readonly log: LogReader,
    @Optional() @Inject(ExampleCast) private readonly example?: ExampleCast,
    @Optional() @Inject(ClockDial) private readonly dial?: ClockDial,
    @Optional() @Inject(PracticeCopy) private readonly practice?: PracticeCopy,
    @Optional() @Inject(ClockConfirmation) private readonly clock?: ClockConfirmation,
  ) {}

  async show(visit: Visit, asked: Shown): Promise<Html> {
    const playing = this.example?.playing;
    // Until the player has founded the community, pages would tell the visitor to do so.
    const shown = playing
      ? { ...asked, main: visit.community && asked.main, isWaiting: true, refreshesItself: true }
      : asked;
    const status = shown.status ?? visit.refused?.rejection.status ?? 200;
    const around = {
      strata: visit.isPast ? this.core.strata() : undefined,
      tabs: shown.isLeadOnly ? [] : await this.tabs.list(visit.viewer, visit.path),
      newsAfter: this.skipDisclosures(visit),
      asset: assetPath,
      top: shown.isLeadOnly ? undefined : await this.renderBar(visit),
      isPlaying: playing !== undefined,
      ...this.renderClockNotes(visit, shown),
    };
    const page = h(WrittenLanguage.Provider, { value: writtenLanguageOf(visit) }, Document({ visit, shown, around }));
    return new Html(`<!doctype html>${renderToString(page)}`, status);
  }

  private renderClockNotes(visit: Visit, shown: Shown): Pick<Around, 'dateCheck' | 'alarmWarning'> {
    const gap = this.clock?.gap();
    const asks = gap && mayAnswerDateCheck(visit) && !shown.scripts?.includes('date-check');
    const warns = (gap ?? this.clock?.doubt()) && SHOWS_ALARMS.test(visit.path) && !shown.isBare;
    return {
      dateCheck: asks ? h(DateCheckBar, { visit, gap, reloads: !shown.refreshesItself && !visit.refused }) : undefined,
      alarmWarning: warns ? UnsureAlarmBar({ visit }) : undefined,
    };
  }

  private async renderBar(visit: Visit) {
    const { example, dial } = this;
    if (this.practice?.isPractice) return PracticeBar({ visit });
    if (example?.playing) return YearBar({ visit, ...example.playing.progress() });
    if (!dial && !example) return undefined;
    const maySkip = visit.community && !visit.isPast && (example ?? visit.viewer.member);
    const skips = maySkip ? await unlessLagging(findSkips(visit)) : undefined;
    return example ? ExampleSignInBar({ visit, skips, cast: example.cast }) : TrialBar({ visit, skips });
  }

  /** Reading something confidential is itself recorded, after the page's position. That is no news to its reader. */
  private skipDisclosures({ position, isPast }: Visit): number {
    if (isPast || this.log.head().position === position) return position;
    const since = this.log.readAll(position, MAX_DISCLOSURES_OF_A_PAGE);
    const news = since.findIndex(({ type }) => type !== disclosureEvents.MatterDisclosed.wire);
    return position + (news < 0 ? since.length : news);
  }
}
