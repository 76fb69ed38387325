// Tells which of the plain texts in an event still stand, so that the feed and the record can leave out the others.
import {
  bucketOf,
  emptyBuckets,
  withBucket,
  WITHDRAWN,
  type Buckets,
  type Event,
  type Fold,
  type LoadState,
} from '#kernel';

/** All the texts that a subject has after an event. */
export type Rewording = readonly [subject: string, texts: readonly (string | undefined)[]];

/** The last rewording of each subject. All sessions share one stream, so there can be many. */
type Latest = Buckets<Readonly<Record<string, { readonly position: number; readonly texts: Rewording[1] }>>>;

const withRewordings = (before: Latest, rewordings: readonly Rewording[], position: number): Latest =>
  rewordings.reduce(
    (latest, [subject, texts]) =>
      withBucket(latest, subject, { ...bucketOf(latest, subject), [subject]: { position, texts } }),
    before,
  );

/** Returns the text if it still stands, and otherwise `WITHDRAWN`. */
export type Keep = (text: string) => string;

/**
 * Returns a function that gives the `Keep` for the texts that a subject had at a log position.
 * @param name the name of the fold
 */
export function trackWords<E extends Event>(name: string, listRewordings: (event: E) => readonly Rewording[]) {
  const fold: Fold<E, Latest> = {
    name,
    initial: emptyBuckets({}),
    evolve(state, event) {
      const rewordings = listRewordings(event as E);
      if (rewordings.length > 0) return withRewordings(state, rewordings, event.position);
      return state;
    },
  };
  return (load: LoadState, stream: string, subject: string, position: number): Keep => {
    const latest = bucketOf(load(fold, stream), subject)[subject];
    return (text) => (!latest || latest.position <= position || latest.texts.includes(text) ? text : WITHDRAWN);
  };
}
