// Splits people into buckets by the first two digits of their id. A fold may hold a whole town, and adding a person
// then copies only one bucket.
export type PersonBuckets<P> = readonly P[];

const bucketIndexOf = (person: string): number => Number.parseInt(person.slice(0, 2), 16) & 255;

export const emptyBuckets = <P>(empty: P): PersonBuckets<P> => Array.from({ length: 256 }, () => empty);

/** The bucket for a person's id. */
export const bucketOf = <P>(buckets: PersonBuckets<P>, person: string): P => buckets[bucketIndexOf(person)] as P;

export const withBucket = <P>(buckets: PersonBuckets<P>, person: string, bucket: P): PersonBuckets<P> =>
  buckets.with(bucketIndexOf(person), bucket);
