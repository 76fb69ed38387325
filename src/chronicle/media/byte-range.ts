// Parses the Range header (RFC 9110, section 14), which players use to seek. Safari plays nothing without range
// support.
import type { ByteRange } from '#runtime';
import { mediaRejections } from './rejections.ts';

/**
 * @returns undefined if the whole file should be sent: the header is missing, is malformed or asks for several ranges
 * @throws Rejection RangeBeyondFile
 */
export function parseRange(header: string | undefined, size: number): ByteRange | undefined {
  const [, first = '', last = ''] = /^bytes=(\d*)-(\d*)$/.exec(header ?? '') ?? [];
  if (first === '' && last === '') return undefined;
  if (first !== '' && last !== '' && Number(last) < Number(first)) return undefined;
  const start = first === '' ? Math.max(0, size - Number(last)) : Number(first);
  if (start >= size) throw mediaRejections.RangeBeyondFile({ size });
  return { start, end: first === '' || last === '' ? size - 1 : Math.min(Number(last), size - 1) };
}
