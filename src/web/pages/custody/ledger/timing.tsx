// Shows two dates for a late entry or a correction: when the event happened, and when it was recorded.
import type { Timing } from '#custody';
import type { Visit } from '#web/visit.ts';

export function HappenedAndRecordedDates({
  visit,
  timing,
}: {
  readonly visit: Visit;
  readonly timing: Timing | undefined;
}) {
  if (!timing) return null;
  const { words, say } = visit;
  const { kind, happenedAt, recordedAt } = timing;
  return (
    <small class="both-dates">
      {words.lateEntries[kind]({ happened: say.dayAndTime(happenedAt), recorded: say.dayAndTime(recordedAt) })}
    </small>
  );
}
