// Checks a receipt's signature, and whether the log still matches it. The entry's contents are never revealed.
import type { LogReader } from '#event-log';
import { NotProven, verifyReceipt, logOriginOf, type Receipt, type Statement, type VerifierKey } from '#history/proofs';

/** `with-another-key` means that the service has since lost its key, or that somebody else made the receipt. */
export type Signature = 'ours' | 'with-another-key' | 'not-valid';

export interface CheckedReceipt {
  readonly statement: Statement;
  readonly signature: Signature;
  /** Whether the receipt is about this community's log. */
  readonly isFromHere: boolean;
  /** Whether the log is unchanged up to the receipt's entry. */
  readonly isInLog: boolean;
}

/** @param key this community's public key; absent before it is founded */
export function checkReceiptAgainstLog(
  receipt: Receipt,
  log: Pick<LogReader, 'chainAt'>,
  key: VerifierKey | undefined,
): CheckedReceipt {
  const { statement } = receipt;
  const isFromHere = logOriginOf(statement.community) === key?.name;
  return {
    statement,
    signature: checkSignature(receipt, key),
    isFromHere,
    isInLog: isFromHere && log.chainAt(statement.position) === statement.hash,
  };
}

function checkSignature(receipt: Receipt, ours: VerifierKey | undefined): Signature {
  const publicKey = Buffer.from(receipt.key, 'base64url');
  try {
    verifyReceipt(receipt, { name: logOriginOf(receipt.statement.community), publicKey });
  } catch (error) {
    if (error instanceof NotProven) return 'not-valid';
    throw error;
  }
  return ours?.publicKey.equals(publicKey) ? 'ours' : 'with-another-key';
}
