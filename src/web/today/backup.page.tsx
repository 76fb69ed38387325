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
    return (
      <section>
        <p class="soft">{backup.recent({ when: visit.formatDayAndTime(last) })}</p>
      </section>
    );
  return (
    <section class="yours">
      <h2>{last === undefined ? backup.none : backup.old({ days })}</h2>
      <p>{backup.ask}</p>
      <p>
        <code>{backup.command}</code>
      </p>
    </section>
  );
}
