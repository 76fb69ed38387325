// Says that an entry falls into the period of a published report. It blocks nothing.
import { dayOf, isInPeriod, msOf, type Instant, type Period, addDays, FIRST_DAY } from '#kernel';
import type { Visit } from '../visit.ts';
import { describePeriod } from './period.ts';

type Note = Period & { readonly text: string };

/** What to say of the days of each report, and of the unreported days before it, which change its stock. */
export function listPublishedNotes({ reports, words }: Visit): Note[] {
  const { beforehand, beforehandStock } = words.documentaries.changes;
  const notes: Note[] = [];
  let unreported = FIRST_DAY;
  for (const { title, period } of reports.toSorted((a, b) => a.period.from.localeCompare(b.period.from))) {
    if (unreported < period.from)
      notes.push({ from: unreported, to: addDays(period.from, -1), text: beforehandStock({ title }) });
    notes.push({ ...period, text: beforehand({ title }) });
    if (unreported <= period.to) unreported = addDays(period.to, 1);
  }
  return notes;
}

/** For a form that corrects, cancels or confirms what happened at these times. */
export function InPublishedReport({ visit, at }: { readonly visit: Visit; readonly at: readonly Instant[] }) {
  const notes = listPublishedNotes(visit);
  const days = notes.length > 0 ? at.map((one) => dayOf(msOf(one), visit.say.timeZone)) : [];
  return <>{notes.map((note) => days.some((day) => isInPeriod(day, note)) && <p class="published">{note.text}</p>)}</>;
}

/** Follows a field for a time. A script shows the notes that fit it. Without scripts, the latest report is named. */
export function PublishedReportsOfField({
  visit,
  value = '',
}: {
  readonly visit: Visit;
  readonly value?: string | undefined;
}) {
  const [latest] = visit.reports;
  if (!latest) return null;
  const { beforehandAny } = visit.words.documentaries.changes;
  return (
    <div role="status">
      {listPublishedNotes(visit).map(({ text, ...period }) => (
        <p
          class="published"
          data-from={period.from}
          data-to={period.to}
          hidden={!isInPeriod(value.slice(0, 10), period)}
        >
          {text}
        </p>
      ))}
      <noscript>
        <p class="published">
          {beforehandAny({ title: latest.title, when: describePeriod(visit, latest.period) ?? '' })}
        </p>
      </noscript>
    </div>
  );
}
