// For stewards: how old the last full backup is.
import type { Instant } from '#kernel';
import type { Visit } from '../visit.ts';

export interface BackupShown {
  readonly last: Instant | undefined;
}

/** A nightly backup that is older than this has missed a night. */
const RECENT_DAYS = 1;

export function LastBackup({ visit, last }: BackupShown & { readonly visit: Visit }) {
  const { backup } = visit.words.today;
  const days = last === undefined ? Infinity : -visit.say.daysFromNow(last);
  if (last !== undefined && days <= RECENT_DAYS)
    return <p class="soft small">{backup.recent({ when: visit.formatDayAndTime(last) })}</p>;
  return (
    <section class="tip">
      <h2>{last === undefined ? backup.none : backup.old({ days })}</h2>
      <p>{backup.ask}</p>
      <code>{backup.command}</code>
    </section>
  );
}
