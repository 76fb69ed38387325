/**
 * Encodes a download's name for `filename*`. RFC 8187 allows fewer characters than a URL does. A name may have any, such
 * as the `'` that ends a part.
 */
export const encodeFileName = (name: string): string =>
  encodeURIComponent(name.toWellFormed().replaceAll(/[\\/:*?"<>|]/g, '-')).replaceAll(
    /['()]/g,
    (mark) => `%${mark.charCodeAt(0).toString(16)}`,
  );
