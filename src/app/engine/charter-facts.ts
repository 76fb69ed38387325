// What the engine's parts need to know about the community.
import { charter, CHARTER_STREAM } from '#community';
import type { CommandExecutor } from '#runtime';

export function readCommunityStatus({ folds }: CommandExecutor) {
  try {
    return folds.load(charter, CHARTER_STREAM).state.status;
  } catch {
    // A refusal must go out even if the log cannot be read. The health check reports that.
    return 'in-force';
  }
}

export function readCommunityTimeZone({ folds }: CommandExecutor): string {
  const { state } = folds.load(charter, CHARTER_STREAM);
  return state.status === 'absent' ? 'UTC' : state.timeZone;
}
