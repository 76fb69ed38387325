// The pages of the record.
import { Controller } from '@nestjs/common';
import { LogReader, notFound, SeeOther, timeOfPosition, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ComparePage, type Moment } from './compare.page.tsx';
import { FACTS } from './facts.ts';
import { filterIn, isPosition, spanOf } from './filter.ts';
import { Histories, recordPath } from './histories.ts';
import { RecordPage, SEARCHES, type RecordSeen } from './record.page.tsx';
import { peopleLike, subjectOf, thingsLike } from './subjects.ts';

const MOST_MOMENTS = 200;

async function choicesIn(visit: Visit): Promise<RecordSeen['choices']> {
  const [thing, person] = [visit.query[SEARCHES.about]?.trim(), visit.query[SEARCHES.by]?.trim()];
  return {
    ...(thing && { about: { search: thing, options: await thingsLike(visit, thing) } }),
    ...(person && { by: { search: person, options: await peopleLike(visit, person) } }),
  };
}

function positionIn({ query, position }: Visit, name: string): number | undefined {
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
    const { filter, fault } = filterIn(visit);
    const choices = await choicesIn(visit);
    const typed = Object.entries(choices);
    if (fault === undefined && typed.length > 0 && typed.every(([, { options }]) => options.length === 1)) {
      const meant = Object.fromEntries(typed.map(([name, { options }]) => [name, options[0]?.id]));
      return new SeeOther(visit.to(recordPath({ ...filter, ...meant })));
    }
    const { about, by, ballots } = filter;
    const span = spanOf(visit, filter, (ms) => this.log.positionAt(ms));
    const asked = { about, by, ...span, eachBallot: by !== undefined || ballots !== undefined };
    const told = fault === undefined && typed.length === 0 ? await this.histories.of(visit, asked) : undefined;
    const subject = about === undefined ? undefined : await subjectOf(visit, about);
    const { record } = visit.words;
    return this.pages.show(visit, {
      title: subject ? `${record.history}: ${subject.name}` : record.title,
      section: 'record',
      status: fault === undefined ? 200 : 400,
      main: RecordPage({ visit, seen: { filter, fault, subject, choices, told } }),
    });
  }

  /** By default, compares the oldest selectable entry with the present. */
  @Page('compare')
  async compare(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const about = filterIn(visit).filter.about ?? '';
    if (!visit.query['about']) return new SeeOther(visit.to('/record'));
    const subject = await subjectOf(visit, about);
    if (!subject?.kind) return notFound('thing', about);
    const factsOf = FACTS[subject.kind];
    const latest = await this.histories.of(visit, { about, after: (subject.since ?? 1) - 1, limit: MOST_MOMENTS });
    const picked = [
      positionIn(visit, 'from') ?? latest.lines.at(-1)?.position ?? visit.position,
      positionIn(visit, 'to') ?? visit.position,
    ];
    const momentAt = async (position: number): Promise<Moment> => ({
      position,
      time: position === visit.position ? visit.say.now : timeOfPosition(this.log)(position),
      facts: await factsOf(visit.at(position), about),
    });
    const [earlier, later] = [await momentAt(Math.min(...picked)), await momentAt(Math.max(...picked))];
    const between = await this.histories.of(visit, { about, after: earlier.position, upTo: later.position });
    return this.pages.show(visit, {
      title: visit.words.record.compare.title,
      section: 'record',
      main: ComparePage({ visit, seen: { about, subject, lines: latest.lines, earlier, later, between } }),
    });
  }
}
