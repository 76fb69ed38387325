// After a restore, offers to send again what this phone had recorded since the backup.
import { describeEntry, DiscardButton, type OutboxProps } from './entries.tsx';

export function LostEntries(props: OutboxProps) {
  const { say, outbox, commit } = props;
  const { lost: words } = say.words.entries;
  const count = outbox.lost.length;
  if (count === 0) return null;
  return (
    <section class="yours yard-left-behind" role="alert">
      <h2>{words.title({ count })}</h2>
      <p>{words.hint}</p>
      <div class="acts">
        <button class="btn" onClick={() => commit(() => outbox.resendLost())}>
          {words.send({ count })}
        </button>
      </div>
      <ul>
        {outbox.lost.map((entry) => (
          <li key={entry.order}>
            <p>
              <b>{say.what(entry.draft)}</b> {describeEntry({ ...props, entry })}
            </p>
            <DiscardButton {...props} entry={entry} />
          </li>
        ))}
      </ul>
    </section>
  );
}
