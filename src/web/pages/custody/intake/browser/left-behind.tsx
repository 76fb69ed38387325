// Shows a keeper the entries of people who have left, to enter or drop.
import { createYardFormats, type Entry } from '#web/pages/custody/intake/screens';
import { describeEntry, DiscardButton, type OutboxProps } from './entries.tsx';
import { predictYard, suppliesLotOf } from './expected.ts';

function LeftBehindEntry(props: OutboxProps & { readonly entry: Entry }) {
  const { say, outbox, commit, entry } = props;
  const { entries: words } = say.words;
  const { draft, status } = entry;
  const source = draft.body['provenance'];
  const isHeldUp = outbox.leftBehind.some((earlier) => suppliesLotOf(entry, earlier));
  return (
    <li>
      <p>
        <b>{say.what(draft)}</b> {describeEntry(props)}
        {typeof source === 'string' && ` · ${source}`}
      </p>
      {status.state === 'refused' && <p>{status.why}</p>}
      {status.state === 'sent' && <p>{words.sent}</p>}
      <div class="acts">
        {isHeldUp ? (
          <em>{words.heldUp}</em>
        ) : (
          <button class="btn line" onClick={() => commit(() => outbox.takeOver(entry))}>
            {words.leftBehind.enter}
          </button>
        )}
        <DiscardButton {...props} />
      </div>
    </li>
  );
}

export function LeftBehindEntries(props: OutboxProps) {
  const { yard, leftBehind, words } = props.outbox;
  // Only these entries may know the name of a new material.
  const say = createYardFormats(predictYard(yard, leftBehind), words);
  const renderEntriesOf = (name: string, entries: readonly Entry[]) =>
    entries.length > 0 && (
      <section class="yours yard-left-behind">
        <h2>{words.entries.leftBehind.title({ name, count: entries.length })}</h2>
        <p>{words.entries.leftBehind.hint}</p>
        <ul>
          {entries.map((entry) => (
            <LeftBehindEntry key={entry.order} {...props} say={say} entry={entry} />
          ))}
        </ul>
      </section>
    );
  const entriesBy = (person: string) => leftBehind.filter(({ keeper }) => keeper === person);
  return <>{yard.departed?.map(({ id, name }) => renderEntriesOf(name, entriesBy(id)))}</>;
}
