// Renders the record's entries grouped by day.
import type { ComponentChildren } from 'preact';
import { instantOf, type Recorded } from '#kernel';
import { Phrase } from '#web/kit/phrase.tsx';
import { HappenedAndRecordedDates } from '#web/pages/custody/ledger/timing.tsx';
import type { Visit } from '#web/visit.ts';
import type { Line } from './histories.ts';

interface EntriesProps {
  readonly visit: Visit;
  readonly lines: readonly Line[];
  /** Renders the links for an entry. They are folded away with it. */
  readonly actions?: (line: Line) => ComponentChildren;
  /** Renders the event behind an entry, in its fold. */
  readonly stored?: (event: Recorded) => ComponentChildren;
}

const ProofLink = ({ visit, position }: { readonly visit: Visit; readonly position: number }) => (
  <a href={`/record/proofs/${position}`} download>
    {visit.words.proofs.download}
  </a>
);

/** Holds the single entries of a group and, in the record itself, their events and proofs. */
function LineFold({ visit, line, actions, stored }: Omit<EntriesProps, 'lines'> & { readonly line: Line }) {
  const { event, entries, position } = line;
  const links = actions?.(line);
  if (!entries && !links && !(actions && event)) return null;
  return (
    <details class="no-print" id={`fold-${position}`}>
      <summary>{entries ? visit.words.record.steps({ count: entries.length }) : visit.words.frame.more}</summary>
      {entries?.map((entry) => (
        <>
          <p>
            <Phrase of={entry.sentence} /> {actions && <ProofLink visit={visit} position={entry.position} />}
          </p>
          {stored?.(entry.event)}
        </>
      ))}
      {event && !entries && stored?.(event)}
      {actions && (
        <p class="actions">
          {links}
          {event && !entries && <ProofLink visit={visit} position={position} />}
        </p>
      )}
    </details>
  );
}

export function LogEntriesByDay({ lines, ...props }: EntriesProps) {
  const { visit } = props;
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
                </div>
                <LineFold {...props} line={line} />
              </li>
            ))}
          </ol>
        </>
      ))}
    </div>
  );
}
