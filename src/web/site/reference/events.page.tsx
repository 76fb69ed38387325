// The page of all event types, grouped by the first part of their names.
import { Shape, TextWithInlineCode } from './fields.tsx';
import { Title } from './frame.tsx';
import type { EventEntry, Reference } from './reference.ts';

export function EventsPage({ reference: { events, envelope } }: { readonly reference: Reference }) {
  const byPrefix = [...Map.groupBy(events, ({ type }) => type.replace(/\..*/, ''))];
  return (
    <>
      <Title title="Events">
        <p>
          Every <code>type</code> that <a href="/docs/feed">the feed and the export</a> can send, with the fields of its{' '}
          <code>data</code>. Ignore types and fields that you do not know: later versions add more.
        </p>
        <p>
          Feed events are named, so <code>onmessage</code> gets nothing. Listen for each type:{' '}
          <code>source.addEventListener('custody.lot-registered.v1', …)</code>.
        </p>
      </Title>
      <details class="api-entry">
        <summary>
          <h2>The fields of every event</h2> <code>EventEnvelope</code>
        </summary>
        <div id="EventEnvelope">
          <Shape schema={envelope} mark="optional" />
        </div>
      </details>
      {byPrefix.map(([prefix, entries]) => (
        <details class="api-entry">
          <summary>
            <h2>{prefix}</h2> <span>{entries.length === 1 ? '1 type' : `${entries.length} types`}</span>
          </summary>
          <div id={prefix}>
            {entries.map((event) => (
              <Entry event={event} />
            ))}
          </div>
        </details>
      ))}
    </>
  );
}

const Entry = ({ event: { type, name, meaning, data } }: { readonly event: EventEntry }) => (
  <details class="api-event">
    <summary>
      <code>{type}</code>{' '}
      <span>
        <TextWithInlineCode text={meaning} />
      </span>
    </summary>
    <div id={type}>
      <Shape schema={data} mark="optional" />
      <p class="api-aside">
        A command’s response calls it <code>{name}</code>, and its schema is <code>{name}Event</code>.
      </p>
    </div>
  </details>
);
