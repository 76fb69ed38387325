import { patience } from '#engine/kernel/patience';

/** Aborts a request after `ms`. The oldest browsers have no `AbortSignal.timeout`. */
export function timeLimit(ms: number): AbortSignal {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), patience(ms));
  return controller.signal;
}
