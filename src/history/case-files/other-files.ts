// Recognises the other signed files that Biolithic makes, so that whoever brings one learns how to check it.
import type { Rejection } from '#kernel';
import { caseFileRejections as rejections } from './rejections.ts';

const HEAD_BYTES = 2_048;

/** A zip lists its files at its end. A report's pages are the only ones that link to a stylesheet beside them. */
const isReport = (head: string, file: Buffer): boolean =>
  head.startsWith('PK')
    ? file.includes('proof/signature.txt')
    : /^biolithic-documentary-|<link rel="stylesheet" href="style\//.test(head);

export function recogniseOtherFile(file: Buffer): Rejection | undefined {
  const head = file.toString('utf8', 0, HEAD_BYTES).trimStart();
  if (head.startsWith('c2sp.org/tlog-proof')) return rejections.FileIsAProof();
  if (head.startsWith('{') && head.includes('"biolithic-receipt-')) return rejections.FileIsAReceipt();
  if (/^biolithic\/\S+\s+\d+\s/.test(head)) return rejections.FileIsACheckpoint();
  return isReport(head, file) ? rejections.FileIsAReport() : undefined;
}
