// When the service's time leaps ahead, an alarm that has just come in would look too old to be sent or to go further.
import { ESCALATION_LIMIT, incidentEvents, type Alarm } from '#defence/incidents';
import type { ResendAlarms } from '#defence/response';
import type { LogReader } from '#event-log';
import { derivedId, msOfDuration, Rejection, SYSTEM_ACTOR } from '#kernel';
import type { CommandExecutor } from '#runtime';
import { retryWhileUnavailable } from '../retry.ts';

export interface Leap {
  /** The service's time just before the leap. */
  readonly from: number;
  readonly byMs: number;
  /** The positions that were written by that time: since the start or the leap before, and up to this leap. */
  readonly after: number;
  readonly upTo: number;
}

type Log = Pick<LogReader, 'positionAt' | 'readAll'>;

const ALARM_TYPES: readonly string[] = [incidentEvents.IncidentOpened.wire, incidentEvents.AlarmJoined.wire];

export async function resendAlarms(log: Log, executor: CommandExecutor, leap: Leap): Promise<void> {
  const { from, byMs, upTo } = leap;
  const after = Math.max(leap.after, log.positionAt(from - msOfDuration(ESCALATION_LIMIT)));
  const alarms = (upTo > after ? log.readAll(after, upTo - after) : []).filter(({ type }) =>
    ALARM_TYPES.includes(type),
  );
  for (const incident of new Set(alarms.map(({ data }) => (data as Alarm).incident))) {
    const body: ResendAlarms = { incident, after, upTo, byMs };
    const command = executor.commandNamed('ResendAlarms', body);
    const commandId = derivedId(incident, `resent after ${upTo}`);
    try {
      await retryWhileUnavailable(() => executor.execute({ command, actor: SYSTEM_ACTOR, commandId }));
    } catch (error) {
      if (!(error instanceof Rejection && error.name === 'NothingToDo')) throw error;
    }
  }
}
