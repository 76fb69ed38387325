// Splits things into 256 buckets by the first two hex digits of their id. An immutable state may list a whole town, or
// every decision it ever took. With buckets, adding one copies a bucket instead of the whole list.
export type Buckets<P> = readonly P[];

const bucketIndexOf = (id: string): number => Number.parseInt(id.slice(0, 2), 16) & 255;

export const emptyBuckets = <P>(empty: P): Buckets<P> => Array.from({ length: 256 }, () => empty);

export const bucketOf = <P>(buckets: Buckets<P>, id: string): P => buckets[bucketIndexOf(id)] as P;

export const withBucket = <P>(buckets: Buckets<P>, id: string, bucket: P): Buckets<P> =>
  buckets.with(bucketIndexOf(id), bucket);
