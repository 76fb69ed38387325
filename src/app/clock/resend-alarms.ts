// When the service's time leaps ahead, an alarm that has just come in would look too old to be sent or to go further.
import { ESCALATION_LIMIT, incidentEvents, type Alarm } from '#defence/incidents';
import type { ResendAlarm } from '#defence/response';
import type { LogReader } from '#event-log';
import { derivedId, instantOf, msOf, msOfDuration, Rejection, SYSTEM_ACTOR } from '#kernel';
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

/** The latest alarm of each kind in each incident. */
function listRecentAlarms(log: Log, { from, byMs, after, upTo }: Leap): ResendAlarm[] {
  const start = Math.max(after, log.positionAt(from - msOfDuration(ESCALATION_LIMIT)));
  const latest = new Map<string, ResendAlarm>();
  for (const { type, data, time } of upTo > start ? log.readAll(start, upTo - start) : []) {
    const alarm = data as Alarm;
    if (!ALARM_TYPES.includes(type) || !alarm.escalatesTo) continue;
    const raisedAt = instantOf((alarm.tappedAt === undefined ? time : msOf(alarm.tappedAt)) + byMs);
    latest.set(`${alarm.incident}.${alarm.kind}`, { alarm, recordedAt: instantOf(time), raisedAt });
  }
  return [...latest.values()];
}

export async function resendAlarms(log: Log, executor: CommandExecutor, leap: Leap): Promise<void> {
  for (const body of listRecentAlarms(log, leap)) {
    const { incident, kind } = body.alarm;
    const command = executor.commandNamed('ResendAlarm', body);
    const commandId = derivedId(incident, `${kind} resent after ${leap.upTo}`);
    try {
      await retryWhileUnavailable(() => executor.execute({ command, actor: SYSTEM_ACTOR, commandId }));
    } catch (error) {
      if (!(error instanceof Rejection && error.name === 'NothingToDo')) throw error;
    }
  }
}
