import { instantOf, type Instant } from '#kernel';

/** Creates a timestamp formatter that caches its last result, because many commands arrive in the same millisecond. */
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
