// The page for browsing the record.
import { Controller } from '@nestjs/common';
import { LogReader, SeeOther, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { EventCatalogue } from '#kernel';
import { parseFilter, positionRangeOf } from './filter.ts';
import { Histories, recordPath } from './histories.ts';
import { RecordPage, SEARCHES, type RecordPageData } from './record.page.tsx';
import { searchPeople, findRecordSubject, searchSubjects } from './subjects.ts';

async function searchTypedFilters(visit: Visit): Promise<RecordPageData['choices']> {
  const thing = visit.query[SEARCHES.about]?.trim();
  const person = visit.query[SEARCHES.by]?.trim();
  return {
    ...(thing && { about: { search: thing, options: await searchSubjects(visit, thing) } }),
    ...(person && { by: { search: person, options: await searchPeople(visit, person) } }),
  };
}

@Controller('record')
export class RecordPages {
  constructor(
    private readonly pages: Pages,
    private readonly histories: Histories,
    private readonly log: LogReader,
    private readonly catalogue: EventCatalogue,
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
      main: RecordPage({ visit, seen: { catalogue: this.catalogue, filter, fault, subject, choices, told } }),
    });
  }
}
