// An entry's event, as `/events` gives it to the same reader.
import type { EventCatalogue, Recorded } from '#kernel';
import type { Visit } from '#web/visit.ts';

/** Longer data, such as a story or a part of a register, would make every page of the record heavy. */
const MAX_DATA_LENGTH = 2_000;

interface Props {
  readonly visit: Visit;
  readonly catalogue: EventCatalogue;
  /** From `RecordReader`, which has checked the reader, removed what is withheld, and recorded a confidential read. */
  readonly event: Recorded;
}

export function StoredEvent({ visit, catalogue, event: { type, position, stream, data } }: Props) {
  const words = visit.words.record.event;
  const json = JSON.stringify(data, undefined, 2);
  const facts = [
    [words.name, catalogue.describe(type).wire],
    [words.position, position],
    [words.stream, stream],
  ];
  return (
    <dl class="stored-event">
      {facts.map(([label, value]) => (
        <>
          <dt>{label}</dt>
          <dd>
            <code>{value}</code>
          </dd>
        </>
      ))}
      <dt>{words.data}</dt>
      <dd>
        {json.length <= MAX_DATA_LENGTH || visit.phone ? (
          <pre>{json}</pre>
        ) : (
          <a href={`/events?after=${position - 1}&limit=1`} download={`event-${position}.json`}>
            {words.download}
          </a>
        )}
      </dd>
    </dl>
  );
}
