// The pages for browsing the record, and for comparing something at two points in time.
import { Controller } from '@nestjs/common';
import { LogReader, notFound, SeeOther, createPositionTimeLookup, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ComparePage, type Moment } from './compare.page.tsx';
import { FACTS } from './facts.ts';
import { parseFilter, isPosition, positionRangeOf } from './filter.ts';
import { Histories, recordPath } from './histories.ts';
import { RecordPage, SEARCHES, type RecordPageData } from './record.page.tsx';
import { searchPeople, findRecordSubject, searchSubjects } from './subjects.ts';

const MAX_MOMENTS = 200;

async function searchTypedFilters(visit: Visit): Promise<RecordPageData['choices']> {
  const [thing, person] = [visit.query[SEARCHES.about]?.trim(), visit.query[SEARCHES.by]?.trim()];
  return {
    ...(thing && { about: { search: thing, options: await searchSubjects(visit, thing) } }),
    ...(person && { by: { search: person, options: await searchPeople(visit, person) } }),
  };
}

function positionFromQuery({ query, position }: Visit, name: string): number | undefined {
  const text = query[name];
  if (text === undefined) return undefined;
  return isPosition(text) && Number(text) > 0 && Number(text) <= position ? Number(text) : notFound('entry', text);
}

@Controller('record')
export class RecordPages {
  constructor(
    private readonly pages: Pages,
    private readonly histories: Histories,
    private readonly log: LogReader,
  ) {}

  @Page('')
  async record(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { filter, fault } = parseFilter(visit);
    const choices = await searchTypedFilters(visit);
    const typed = Object.entries(choices);
    if (fault === undefined && typed.length > 0 && typed.every(([, { options }]) => options.length === 1)) {
      const meant = Object.fromEntries(typed.map(([name, { options }]) => [name, options[0]?.id]));
      return new SeeOther(visit.to(recordPath({ ...filter, ...meant })));
    }
    const { about, by, ballots } = filter;
    const span = positionRangeOf(visit, filter, (ms) => this.log.positionAt(ms));
    const asked = { about, by, ...span, eachBallot: by !== undefined || ballots !== undefined };
    const told = fault === undefined && typed.length === 0 ? await this.histories.load(visit, asked) : undefined;
    const subject = about === undefined ? undefined : await findRecordSubject(visit, about);
    const { record } = visit.words;
    return this.pages.show(visit, {
      title: subject ? `${record.history}: ${subject.name}` : record.title,
      status: fault === undefined ? 200 : 400,
      main: RecordPage({ visit, seen: { filter, fault, subject, choices, told } }),
    });
  }

  /**
   * Compares a proposal, protocol or lot at two points in time. By default, these are the oldest entry on offer and the
   * present.
   */
  @Page('compare')
  async compare(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const about = parseFilter(visit).filter.about ?? '';
    if (!visit.query['about']) return new SeeOther(visit.to('/record'));
    const subject = await findRecordSubject(visit, about);
    if (!subject?.kind) return notFound('thing', about);
    const factsOf = FACTS[subject.kind];
    const latest = await this.histories.load(visit, { about, after: (subject.since ?? 1) - 1, limit: MAX_MOMENTS });
    const picked = [
      positionFromQuery(visit, 'from') ?? latest.lines.at(-1)?.position ?? visit.position,
      positionFromQuery(visit, 'to') ?? visit.position,
    ];
    const loadMomentAt = async (position: number): Promise<Moment> => ({
      position,
      time: position === visit.position ? visit.say.now : createPositionTimeLookup(this.log)(position),
      facts: await factsOf(visit.atPosition(position), about),
    });
    const [earlier, later] = [await loadMomentAt(Math.min(...picked)), await loadMomentAt(Math.max(...picked))];
    const between = await this.histories.load(visit, { about, after: earlier.position, upTo: later.position });
    return this.pages.show(visit, {
      title: visit.words.record.compare.title,
      main: ComparePage({ visit, seen: { about, subject, lines: latest.lines, earlier, later, between } }),
    });
  }
}
