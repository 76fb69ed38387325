// Splits people into 256 buckets by the first two hex digits of their id. An immutable state may list a whole town.
// With buckets, adding a person copies one bucket instead of the whole list.
export type PersonBuckets<P> = readonly P[];

const bucketIndexOf = (person: string): number => Number.parseInt(person.slice(0, 2), 16) & 255;

export const emptyBuckets = <P>(empty: P): PersonBuckets<P> => Array.from({ length: 256 }, () => empty);

export const bucketOf = <P>(buckets: PersonBuckets<P>, person: string): P => buckets[bucketIndexOf(person)] as P;

export const withBucket = <P>(buckets: PersonBuckets<P>, person: string, bucket: P): PersonBuckets<P> =>
  buckets.with(bucketIndexOf(person), bucket);
