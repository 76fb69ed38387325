// Renders the record's entries grouped by day, and the history section that other pages embed.
import type { ComponentChildren } from 'preact';
import { instantOf } from '#kernel';
import { Pager } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { Section } from '#web/kit/section.tsx';
import { HappenedAndRecordedDates } from '#web/kit/timing.tsx';
import type { Visit } from '#web/visit.ts';
import { recordPath, type Line, type HistoryLines } from './histories.ts';

interface EntriesProps {
  readonly visit: Visit;
  readonly lines: readonly Line[];
  /** Renders the actions for an entry. */
  readonly actions?: (line: Line) => ComponentChildren;
}

export function LogEntriesByDay({ visit, lines, actions }: EntriesProps) {
  const { say } = visit;
  return (
    <div class="entries">
      {[...Map.groupBy(lines, ({ time }) => say.date(time))].map(([day, ofDay]) => (
        <>
          <p class="day">{day}</p>
          <ol>
            {ofDay.map((line) => (
              <li data-entry={line.position}>
                <time dateTime={instantOf(line.time)}>{say.time(line.time)}</time>
                <div>
                  <p>
                    <Phrase of={line.sentence} />
                  </p>
                  <HappenedAndRecordedDates visit={visit} timing={line.timing} />
                  {actions && <p class="actions">{actions(line)}</p>}
                </div>
              </li>
            ))}
          </ol>
        </>
      ))}
    </div>
  );
}

/** A section with a subject's latest entries, oldest first. Load them with `Histories.load`. */
export function HistorySection({ visit, history }: { readonly visit: Visit; readonly history: HistoryLines }) {
  const { record } = visit.words;
  const { about, lines, before } = history;
  return (
    <Section title={record.history}>
      <Pager visit={visit} next={before} path="/record" query={{ about }} param="before" label={record.older} />
      {lines.length === 0 ? <p>{record.nothing}</p> : <LogEntriesByDay visit={visit} lines={lines.toReversed()} />}
      <p>
        <a href={visit.to(recordPath({ about }))}>{record.openInRecord}</a>
      </p>
    </Section>
  );
}
