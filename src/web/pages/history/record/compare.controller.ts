// The page that compares what had been recorded about something by the end of two days.
import { Controller } from '@nestjs/common';
import { createPositionTimeLookup, LogReader, notFound, SeeOther, type Html } from '#http';
import { addDays, boundsOfDay } from '#kernel';
import { toPlainText } from '#messages';
import { momentAt, parseSpan, type Moment, type Span } from '#web/kit/two-days.tsx';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { decisionsTag } from '#history/record';
import { RecordReader } from '#history/record/record.service.ts';
import { ComparePage, type State } from './compare.page.tsx';
import { FACTS } from './facts.ts';
import { parseFilter } from './filter.ts';
import { Histories } from './histories.ts';
import { findRecordSubject } from './subjects.ts';

/** A span, with the log positions of its two ends. */
type Range = Span & { readonly after: number; readonly upTo: number };

@Controller('record')
export class ComparePages {
  constructor(
    private readonly pages: Pages,
    private readonly histories: Histories,
    private readonly record: RecordReader,
    private readonly log: LogReader,
  ) {}

  /** By default, it covers the subject's whole life. */
  @Page('compare')
  async compare(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (!visit.query['about']) return new SeeOther(visit.to('/record'));
    const { about = '', before: cursor = Infinity } = parseFilter(visit).filter;
    const subject = await findRecordSubject(visit, about);
    if (!subject?.kind) return notFound('thing', about);
    const { kind, since } = subject;
    const first = Math.min(since ?? (await this.record.findNextPosition(visit.viewer, about, 0)) ?? 1, visit.position);
    const range = this.readDays(visit, first);
    const loadState = async (moment: Moment, position: number): Promise<State> => ({
      moment,
      facts: await FACTS[kind](visit.atPosition(position), about),
    });
    const earlier = await loadState(range.earlier, range.after);
    const after = await loadState(range.later, range.upTo);
    const isNew = earlier.facts === undefined;
    const before = isNew ? await loadState(this.momentOf(visit, first), first) : earlier;
    const between = await this.histories.load(visit, {
      // A protocol is also named by everything that it refused, which changes nothing in it.
      about: kind === 'protocol' ? decisionsTag(about) : about,
      after: range.after,
      upTo: Math.max(0, Math.min(range.upTo, Number(cursor) - 1)),
    });
    return this.pages.show(visit, {
      title: toPlainText(visit.words.record.compare.headline({ name: subject.name })),
      status: range.isMistyped ? 400 : 200,
      main: ComparePage({ visit, seen: { about, subject, span: range, isNew, before, after, between } }),
    });
  }

  private momentOf(visit: Visit, position: number): Moment {
    return momentAt(visit, createPositionTimeLookup(this.log)(position));
  }

  private readDays(visit: Visit, first: number): Range {
    const span = parseSpan(visit, () => addDays(this.momentOf(visit, first).day, -1));
    const positionOf = ({ day }: Moment): number =>
      Math.min(visit.position, this.log.positionAt(boundsOfDay(day, visit.say.timeZone).end - 1));
    return { ...span, after: positionOf(span.earlier), upTo: positionOf(span.later) };
  }
}
