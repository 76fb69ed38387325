// Lists of reports and breaches: on the pages of a rule or a buyer, under Open matters, and on their own page.
import type { VNode } from 'preact';
import { listDoubles } from '#community';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { dayOf, msOf, type Day } from '#kernel';
import { idOfRule, type ForbiddingRule } from '../../lot-state/sold-lot.events.ts';
import { listBreaches, type Breach } from '../breaches.queries.ts';
import type { BreachLine } from '../breaches.view.ts';
import { loadBreachSources, type PageSources } from './sources.ts';
import { OutcomeBadge } from './verdict.tsx';
import { describeBreach } from './wording.ts';

const MAX_LISTED = 10;

/** A rule's page shows only the lines that concern it, although the truck may have had more. */
function narrowToRule(breach: Breach, about: string | undefined): Breach {
  if (about === undefined || about === breach.to) return breach;
  const isThisRule = (rule: ForbiddingRule) => idOfRule(rule) === about;
  const lines = breach.lines.map((line) => ({
    ...line,
    broke: line.broke.filter(isThisRule),
    predates: line.predates.filter(isThisRule),
  }));
  const concerned = lines.filter(({ broke, predates }) => broke.length + predates.length > 0);
  return { ...breach, lines: concerned.length > 0 ? concerned : lines };
}

function listAbout(sources: PageSources, asked: Parameters<typeof listBreaches>[1]) {
  const page = listBreaches(sources, asked);
  return { ...page, rows: page.rows.map((row) => narrowToRule(row, asked.about)) };
}

export function BreachList({ sources, rows }: { readonly sources: PageSources; readonly rows: readonly Breach[] }) {
  const { visit } = sources;
  const { say, words } = visit;
  const describeDetail = ({ occurredAt, enteredAt, reason }: Breach) =>
    [
      say.day(occurredAt),
      words.custody.breaches.enteredOn({ day: say.day(enteredAt) }),
      ...(reason ? [words.people.said({ text: shortenToExcerpt(reason) })] : []),
    ].join(' · ');
  return (
    <List>
      {rows.map((breach) => (
        <ListItem
          href={visit.to(`/breaches/${breach.key}`)}
          title={describeBreach(sources, breach)}
          detail={describeDetail(breach)}
        >
          <OutcomeBadge visit={visit} breach={breach} />
        </ListItem>
      ))}
    </List>
  );
}

/**
 * Undefined if there are none, or the reader may not see them.
 * @param about a protocol's code, a barrier's id or a buyer's id
 */
export async function renderBreaches(visit: Visit, about: string): Promise<VNode | undefined> {
  const sources = await loadBreachSources(visit);
  const doubles = listDoubles(visit.people, about).map(({ key }) => key);
  const rows = [about, ...doubles]
    .flatMap((one) => listAbout(sources, { about: one }).rows)
    .filter(({ state }) => state !== 'withdrawn' && state !== 'cancelled')
    .toSorted((a, b) => b.enteredAt.localeCompare(a.enteredAt));
  const { title, all } = visit.words.custody.breaches;
  return rows.length === 0 ? undefined : (
    <Section title={title}>
      <BreachList sources={sources} rows={rows.slice(0, MAX_LISTED)} />
      {rows.length > MAX_LISTED && (
        <p class="foot">
          <a href={visit.to(`/breaches?about=${about}`)}>{all}</a>
        </p>
      )}
    </Section>
  );
}

/** Until a report is confirmed, figures show more than is there. Undefined if none waits with such a line. */
export async function renderWaitingReports(
  visit: Visit,
  concerns: (line: BreachLine, leftOn: Day) => boolean,
): Promise<VNode | undefined> {
  const sources = await loadBreachSources(visit);
  const rows = listBreaches(sources, { state: 'waiting' }).rows.filter(({ lines, occurredAt }) =>
    lines.some((line) => concerns(line, dayOf(msOf(occurredAt), visit.say.timeZone))),
  );
  return rows.length === 0 ? undefined : (
    <Section title={visit.words.custody.breaches.notBooked}>
      <BreachList sources={sources} rows={rows} />
    </Section>
  );
}

export function BreachesPage(sources: PageSources) {
  const { visit } = sources;
  const { title, none } = visit.words.custody.breaches;
  const about = visit.query['about'] || undefined;
  const { rows, next } = listAbout(sources, { about, after: visit.query['cursor'] || undefined });
  return (
    <div class="slim">
      <Headline detail={about && (visit.protocolTitle(about) ?? visit.nameOf(about))}>
        <b>{title}</b>
      </Headline>
      <section>
        {rows.length > 0 ? <BreachList sources={sources} rows={rows} /> : <p>{none}</p>}
        <Pager visit={visit} next={next} query={{ about }} />
      </section>
    </div>
  );
}
