// Appends with retries. If the log's reply is lost, the same request is resent until the outcome is known.
import { CommandAlreadyAppended, LogUnavailable, type Appended, type AppendRequest, type EventLog } from '#event-log';
import { priorOutcomeOf } from './acknowledgement.ts';
import { runtimeRejections } from './rejections.ts';

/** Delays between retries, in ms. They add up to about four seconds. */
const RETRY_DELAYS_MS = [10, 50, 200, 500, 1_000, 2_000];
/** How long to wait for the local copy of the log to catch up, in ms. */
const MAX_WAIT_MS = 1_000;

export const pause = (ms: number): Promise<void> => new Promise((done) => setTimeout(done, ms));

/** Polls until the condition holds. Returns after a second even if it does not. */
export async function pollUntil(holds: () => boolean): Promise<void> {
  for (let waited = 0, step = 1; !holds() && waited < MAX_WAIT_MS; waited += step, step = Math.min(step * 2, 50))
    await pause(step);
}

/**
 * @throws Rejection LogUnavailable if nothing was written, or OutcomeUnknown if the log did not reply in time
 * @throws RevisionConflict, CommandAlreadyAppended, AppendTooLarge or LogDiverged, passed on from the log
 */
export async function appendWithRetry(log: EventLog, request: AppendRequest): Promise<Appended> {
  let unknown = false;
  for (let sent = 0; ; sent += 1) {
    try {
      return await log.append(request);
    } catch (error) {
      if (!(error instanceof LogUnavailable)) throw error;
      unknown ||= error.outcome === 'unknown';
      if (!unknown) throw runtimeRejections.LogUnavailable({ retryAfter: 5 });
      const wait = RETRY_DELAYS_MS[sent];
      if (wait === undefined) break;
      await pause(wait);
    }
  }
  if (priorOutcomeOf(log.findCommand(request.commandId)).inEffect) throw new CommandAlreadyAppended(request.commandId);
  throw runtimeRejections.OutcomeUnknown({ retryAfter: 5 });
}
