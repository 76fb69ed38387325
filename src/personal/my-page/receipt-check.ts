// Checks a receipt's signature, and whether the log still matches it. The entry's contents are never revealed.
import type { LogReader } from '#event-log';
import {
  NotProven,
  verifyReceipt,
  logOriginName,
  type Receipt,
  type Statement,
  type VerifierKey,
} from '#history/proofs';

/**
 * Who signed the receipt. `with-another-key` means that the signature is valid but not from our current key. Either the
 * service has lost its old key, or somebody else made the receipt.
 */
type Signature = 'ours' | 'with-another-key' | 'not-valid';

export interface CheckedReceipt {
  readonly statement: Statement;
  readonly signature: Signature;
  /** Whether the receipt is about this community's log. */
  readonly isFromHere: boolean;
  /** Whether the log is unchanged up to the receipt's entry. */
  readonly isInLog: boolean;
}

/**
 * Checks the receipt's signature, and compares its hash with the log.
 * @param key this community's public key, or undefined before the community is founded
 */
export function checkReceiptAgainstLog(
  receipt: Receipt,
  log: Pick<LogReader, 'chainAt'>,
  key: VerifierKey | undefined,
): CheckedReceipt {
  const { statement } = receipt;
  const isFromHere = logOriginName(statement.community) === key?.name;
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
    verifyReceipt(receipt, { name: logOriginName(receipt.statement.community), publicKey });
  } catch (error) {
    if (error instanceof NotProven) return 'not-valid';
    throw error;
  }
  return ours?.publicKey.equals(publicKey) ? 'ours' : 'with-another-key';
}
