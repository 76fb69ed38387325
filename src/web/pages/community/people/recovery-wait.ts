import { recoveryWaitOf } from '#community';
import { formatDuration } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

/** The wait after a lost phone in words, such as "1 day". */
export const describeRecoveryWait = (visit: Visit): string =>
  formatDuration(visit, recoveryWaitOf(visit.community?.rules));
