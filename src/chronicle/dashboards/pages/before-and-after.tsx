// The sentence on what went to outsiders before and after a protocol, for its row on the dashboard and for its own page.
import { ledgerView } from '#custody';
import { listProtocolCourses, protocolStatusView } from '#governance';
import { addDays, countDays } from '#kernel';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { compareBeforeAndAfter, findFirstEffect, MIN_SPAN_DAYS, readScope, type BeforeAndAfter } from '../index.ts';
import { linkEntries } from './chart-parts.tsx';
import { entryLinks } from './links.ts';
import { queryOf } from './load.ts';
import { formatDay, formatPeriod } from './time-axis.tsx';
import { formatAlike, nameMaterials } from './wording.ts';

/** If nothing went to outsiders on either side, there is nothing to say. */
export const hasAnyAmount = ({ before, after }: BeforeAndAfter): boolean =>
  before.amounts.length + after.amounts.length > 0;

interface Props {
  readonly visit: Visit;
  readonly of: BeforeAndAfter;
  /** For a row that shows the protocol's materials and start already. */
  readonly isBrief?: boolean;
}

export function BeforeAndAfterSentence({ visit, of, isBrief }: Props) {
  const { sentence, brief, nothing } = visit.words.dashboards.beforeAndAfter;
  const { measure, materials, before, after } = of;
  const format = formatAlike(visit, [...before.amounts, ...after.amounts]);
  const filter = materials === 'all' ? {} : { materials: materials.join() };
  const show = (span: typeof before) => {
    const amounts = span.amounts.map(format);
    if (amounts.length === 0) return { text: nothing, link: linkTo(undefined) };
    const link = linkTo(linkEntries({ visit }, entryLinks.movements(span, measure, filter)));
    return { text: visit.say.list(amounts), link };
  };
  const first = show(before);
  const second = show(after);
  const both = {
    materials: nameMaterials(visit, materials),
    day: formatDay(visit, addDays(before.to, 1)),
    days: countDays(before),
  };
  return (
    <Phrase
      of={(isBrief ? brief : sentence)({
        ...both,
        before: first.text,
        after: second.text,
        first: first.link,
        second: second.link,
      })}
    />
  );
}

/** For a protocol's page: the sentence with its dates, or why there is none. Nothing if the protocol covers no material. */
export async function renderBeforeAndAfter(visit: Visit, protocol: string) {
  const words = visit.words.dashboards.beforeAndAfter;
  const scope = await readScope((view) => visit.read(view), queryOf(visit));
  const courses = listProtocolCourses(await visit.read(protocolStatusView));
  const course = courses.find(({ kind, key }) => kind === 'protocol' && key === protocol);
  const effect = course && scope.clearance.totals && findFirstEffect(scope, course);
  if (!effect) return undefined;
  const compared = compareBeforeAndAfter(await visit.read(ledgerView), scope, course);
  if (compared && !hasAnyAmount(compared)) return undefined;
  if (compared)
    return (
      <Section title={words.title}>
        <p class="big">
          <BeforeAndAfterSentence visit={visit} of={compared} />
        </p>
        <p class="soft small">
          {words.spans({ before: formatPeriod(visit, compared.before), after: formatPeriod(visit, compared.after) })}
        </p>
      </Section>
    );
  const day = addDays(effect.day, MIN_SPAN_DAYS);
  const isToCome = effect.daysBefore >= MIN_SPAN_DAYS && scope.today < day && course.phases.some(({ end }) => !end);
  const why = isToCome ? words.notYet({ day: formatDay(visit, day) }) : words.tooShort({ days: MIN_SPAN_DAYS });
  return (
    <Section title={words.title}>
      <p class="soft">{why}</p>
    </Section>
  );
}
