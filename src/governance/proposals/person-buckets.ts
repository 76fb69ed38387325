// A fold may hold a whole town. People are bucketed by the first two digits of their id, so adding one copies only one bucket.
export type PersonBuckets<P> = readonly P[];

const numberOf = (person: string): number => Number.parseInt(person.slice(0, 2), 16) & 255;

export const emptyBuckets = <P>(empty: P): PersonBuckets<P> => Array.from({ length: 256 }, () => empty);

/** The bucket that somebody is in, or would be. */
export const bucketOf = <P>(buckets: PersonBuckets<P>, person: string): P => buckets[numberOf(person)] as P;

export const withBucket = <P>(buckets: PersonBuckets<P>, person: string, bucket: P): PersonBuckets<P> =>
  buckets.with(numberOf(person), bucket);
