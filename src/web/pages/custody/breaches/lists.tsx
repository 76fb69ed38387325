// Lists of reports and breaches: on the pages of a rule, a buyer or a lot, on the dashboard and under Open matters.
import type { VNode } from 'preact';
import { listDoubles } from '#community';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { dayOf, msOf, type Day } from '#kernel';
import { Folded } from '#web/kit/folded.tsx';
import { idOfRule, type ForbiddingRule } from '#custody/lot-state/sold-lot.events.ts';
import { listBreaches, type Breach } from '#custody/breaches/breaches.queries.ts';
import type { BreachLine } from '#custody/breaches/breaches.view.ts';
import { loadBreachSources, type PageSources } from './sources.ts';
import { OutcomeBadge } from './verdict.tsx';
import { describeBreach } from './wording.ts';

const MAX_LISTED = 10;
const MAX_READ = 200;

/** A rule's page shows only the lines that concern it, although the truck may have had more. */
function narrowToRule(breach: Breach, about: string): Breach {
  if (about === breach.to) return breach;
  const isThisRule = (rule: ForbiddingRule) => idOfRule(rule) === about;
  const lines = breach.lines.map((line) => ({
    ...line,
    broke: line.broke.filter(isThisRule),
    predates: line.predates.filter(isThisRule),
  }));
  const concerned = lines.filter(({ broke, predates }) => broke.length + predates.length > 0);
  return { ...breach, lines: concerned.length > 0 ? concerned : lines };
}

export function BreachList({ sources, rows }: { readonly sources: PageSources; readonly rows: readonly Breach[] }) {
  const { visit } = sources;
  const { say, words } = visit;
  const describeDetail = ({ occurredAt, enteredAt, reason }: Breach) =>
    [
      say.day(occurredAt),
      ...(say.day(enteredAt) === say.day(occurredAt)
        ? []
        : [words.custody.breaches.enteredOn({ day: say.day(enteredAt) })]),
      ...(reason ? [words.people.said({ text: shortenToExcerpt(reason) })] : []),
    ].join(' · ');
  return (
    <List>
      {rows.map((breach) => (
        <ListItem
          href={visit.to(`/breaches/${breach.key}`)}
          title={describeBreach(sources, breach)}
          detail={
            <>
              <OutcomeBadge visit={visit} breach={breach} /> · {describeDetail(breach)}
            </>
          }
        />
      ))}
    </List>
  );
}

export interface BreachesAbout {
  readonly sources: PageSources;
  /** Newest first. Empty if the reader may not see them. */
  readonly rows: readonly Breach[];
}

/** @param about a protocol's code, a barrier's id or a buyer's id */
export async function loadBreachesAbout(visit: Visit, about: string): Promise<BreachesAbout> {
  const sources = await loadBreachSources(visit);
  const doubles = listDoubles(visit.people, about).map(({ key }) => key);
  const rows = [about, ...doubles]
    .flatMap((one) => listBreaches(sources, { about: one, limit: MAX_READ }).rows.map((row) => narrowToRule(row, one)))
    .filter(({ state }) => state !== 'withdrawn' && state !== 'cancelled')
    .toSorted((a, b) => b.enteredAt.localeCompare(a.enteredAt));
  return { sources, rows };
}

/** Undefined if there are none, or the reader may not see them. */
export async function renderBreaches(visit: Visit, buyer: string): Promise<VNode | undefined> {
  const { sources, rows } = await loadBreachesAbout(visit, buyer);
  const { title, earlier } = visit.words.custody.breaches;
  return rows.length === 0 ? undefined : (
    <Section id="breaches" title={title}>
      <BreachList sources={sources} rows={rows.slice(0, MAX_LISTED)} />
      {rows.length > MAX_LISTED && (
        <Folded label={earlier}>
          <BreachList sources={sources} rows={rows.slice(MAX_LISTED)} />
        </Folded>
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
