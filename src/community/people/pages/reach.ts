// Chooses the origin for links that people send to each other.

/** Matches origins that only this computer can reach. */
const HERE_ALONE = /^https?:\/\/(localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])(:\d+)?$/;

export const isHereAlone = (url: string): boolean => HERE_ALONE.test(url);

/** The public URL if one is configured, and otherwise the origin of the reader's request. */
export const reachedAt = (origin: string, { url }: { readonly url: string }): string =>
  isHereAlone(url) ? origin : url;
