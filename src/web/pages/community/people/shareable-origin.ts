// Chooses the origin for links that people send to each other.

/** Matches origins that only this computer can reach. */
const LOCAL_ORIGIN = /^https?:\/\/(localhost|127\.[\d.]+|0\.0\.0\.0|\[::1?\])(:\d+)?$/;

export const isLocalOrigin = (url: string): boolean => LOCAL_ORIGIN.test(url);

/** The public URL if one is configured, and otherwise the origin of the reader's request. */
export const shareableOriginOf = (origin: string, { url }: { readonly url: string }): string =>
  isLocalOrigin(url) ? origin : url;
