// Tells which of the plain texts in an event still stand, so that the feed and the record can leave out the others.
import {
  bucketOf,
  emptyBuckets,
  withBucket,
  WITHDRAWN,
  type Buckets,
  type Event,
  type Fold,
  type LoadNow,
} from '#kernel';

type Texts = readonly (string | undefined)[];

/** The last rewording of each subject. All sessions share one stream, so there can be many. */
type Rewordings = Buckets<Readonly<Record<string, { readonly position: number; readonly texts: Texts }>>>;

/** @param texts all that the subject has from this log position on */
export const reword = (state: Rewordings, position: number, subject: string, texts: Texts): Rewordings =>
  withBucket(state, subject, { ...bucketOf(state, subject), [subject]: { position, texts } });

/** Returns the text if it still stands, and otherwise `WITHDRAWN`. */
export type Keep = (text: string) => string;

/** Returns a function that gives the `Keep` for the texts that a subject had at a log position. */
export function trackWords<E extends Event>(rewordings: Omit<Fold<E, Rewordings>, 'initial'>) {
  const fold: Fold<E, Rewordings> = { ...rewordings, initial: emptyBuckets({}) };
  return (load: LoadNow, stream: string, subject: string, position: number): Keep => {
    const latest = bucketOf(load(fold, stream), subject)[subject];
    return (text) => (!latest || latest.position <= position || latest.texts.includes(text) ? text : WITHDRAWN);
  };
}
