// Formats timestamps, and caches the last result.
import { instantOf, type Instant } from '#kernel';

/** Many commands arrive in the same millisecond, so the cache saves formatting it again. */
export function createTimestampFormatter(): (ms: number) => Instant {
  let last = NaN;
  let text = '';
  return (ms) => {
    if (ms !== last) {
      last = ms;
      text = instantOf(ms);
    }
    return text;
  };
}
