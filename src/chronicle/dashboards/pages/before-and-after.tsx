// The sentence on what went to outsiders before and after a protocol, for its row on the dashboard and for its own page.
import { ledgerView } from '#custody';
import { listProtocolCourses, protocolStatusView } from '#governance';
import { addDays, countDays } from '#kernel';
import { linkTo, Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { compareBeforeAndAfter, readScope, type BeforeAndAfter } from '../index.ts';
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

/** For a protocol's page: the sentence with its dates, if there is anything to compare. */
export async function renderBeforeAndAfter(visit: Visit, protocol: string) {
  const words = visit.words.dashboards.beforeAndAfter;
  const scope = await readScope((view) => visit.read(view), queryOf(visit));
  const courses = listProtocolCourses(await visit.read(protocolStatusView));
  const course = courses.find(({ kind, key }) => kind === 'protocol' && key === protocol);
  const compared =
    course && scope.clearance.totals && compareBeforeAndAfter(await visit.read(ledgerView), scope, course);
  if (!compared || !hasAnyAmount(compared)) return undefined;
  const { materials, before, after } = compared;
  return (
    <Section title={words.title}>
      <p>
        <BeforeAndAfterSentence visit={visit} of={compared} />
      </p>
      <p class="soft small">
        {words.spans({
          materials: nameMaterials(visit, materials),
          before: formatPeriod(visit, before),
          after: formatPeriod(visit, after),
        })}
      </p>
    </Section>
  );
}
