// For stewards: the state of the backups.
import type { BackupStatus } from '#http';
import { after } from '#kernel';
import type { Visit } from '#web/visit.ts';

type Props = BackupStatus & { readonly visit: Visit };

/** A nightly backup that is older than this has missed a night. */
const RECENT_DAYS = 1;
const COPY_OVERDUE_AFTER = { days: 3 };

function findProblem({ visit, last, isNightly, hasFailed, areGone }: Props): string | undefined {
  const { backup } = visit.words.today;
  if (areGone) return backup.gone;
  if (last === undefined) return isNightly && !hasFailed ? undefined : backup.none;
  const days = -visit.say.daysFromNow(last);
  if (days > RECENT_DAYS) return backup.old({ days });
  return hasFailed ? backup.failed : undefined;
}

function findCopyProblem({ visit, lastCopy }: Props): string | undefined {
  const { backup } = visit.words.today;
  if (lastCopy === null) return backup.noCopy;
  if (lastCopy === undefined || after(lastCopy, COPY_OVERDUE_AFTER) >= visit.now) return undefined;
  return backup.oldCopy({ days: -visit.say.daysFromNow(lastCopy) });
}

function describeCopy({ visit, lastCopy }: Props): string {
  const { backup } = visit.words.today;
  return lastCopy ? backup.copied({ when: visit.formatDayAndTime(lastCopy) }) : backup.sameDisk;
}

export function renderBackupWarnings(props: Props) {
  const { visit, overdueErasure } = props;
  const { backup } = visit.words.today;
  const problem = findProblem(props);
  const copyProblem = findCopyProblem(props);
  return [
    problem !== undefined && (
      <section class="tip">
        <h2>{problem}</h2>
        <p>{props.areGone ? backup.askForDisk : backup.ask}</p>
        {!props.areGone && <p>{describeCopy(props)}</p>}
      </section>
    ),
    copyProblem !== undefined && (
      <section class="tip">
        <h2>{copyProblem}</h2>
        <p>{backup.askForCopy}</p>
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
      {last === undefined ? backup.first : backup.recent({ when: visit.formatDayAndTime(last) })} {describeCopy(props)}
    </p>
  );
}
