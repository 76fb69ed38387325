// For stewards: the state of the backups.
import type { BackupStatus } from '#http';
import type { Visit } from '#web/visit.ts';

type Props = BackupStatus & { readonly visit: Visit };

/** A nightly backup that is older than this has missed a night. */
const RECENT_DAYS = 1;

function findProblem({ visit, last, isNightly, hasFailed }: Props): string | undefined {
  const { backup } = visit.words.today;
  if (last === undefined) return isNightly && !hasFailed ? undefined : backup.none;
  const days = -visit.say.daysFromNow(last);
  if (days > RECENT_DAYS) return backup.old({ days });
  return hasFailed ? backup.failed : undefined;
}

export function renderBackupWarnings(props: Props) {
  const { visit, overdueErasure } = props;
  const { backup } = visit.words.today;
  const problem = findProblem(props);
  return [
    problem !== undefined && (
      <section class="tip">
        <h2>{problem}</h2>
        <p>{backup.ask}</p>
        <p>{backup.sameDisk}</p>
      </section>
    ),
    overdueErasure !== undefined && (
      <section class="tip">
        <h2>{backup.erasedName}</h2>
        <p>{backup.deleteOlder({ when: visit.formatDayAndTime(overdueErasure) })}</p>
      </section>
    ),
  ];
}

/** Nothing if there is a warning instead. */
export function renderLastBackup(props: Props) {
  const { visit, last } = props;
  const { backup } = visit.words.today;
  if (findProblem(props) !== undefined) return undefined;
  return (
    <p class="soft small">
      {last === undefined ? backup.first : backup.recent({ when: visit.formatDayAndTime(last) })} {backup.sameDisk}
    </p>
  );
}
