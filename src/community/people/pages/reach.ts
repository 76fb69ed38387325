// Under which address others reach this service: what links that people send to each other begin with.

/** Where a service listens that nobody else can reach. */
const HERE_ALONE = /^https?:\/\/(localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])(:\d+)?$/;

export const isHereAlone = (url: string): boolean => HERE_ALONE.test(url);

/** The public address where there is one; else the one under which the reader has come. */
export const reachedAt = (origin: string, { url }: { readonly url: string }): string =>
  isHereAlone(url) ? origin : url;
