// Checking a receipt: whose signature is on it, and whether the log still says what it said then. What the entry says is told to nobody.
import type { LogReader } from '#event-log';
import { NotProven, openReceipt, originOf, type Receipt, type Statement, type VerifierKey } from '#history/proofs';

/** `with-another-key`: as it happens after the service has lost its own; or somebody else has made it. */
export type Signature = 'ours' | 'with-another-key' | 'not-valid';

export interface CheckedReceipt {
  readonly statement: Statement;
  readonly signature: Signature;
  /** Whether it is about this community's log. */
  readonly isFromHere: boolean;
  /** Whether the log up to the entry is as it was. */
  readonly isInLog: boolean;
}

/** @param key this community's public key; absent before it is founded */
export function checkedReceipt(
  receipt: Receipt,
  log: Pick<LogReader, 'chainAt'>,
  key: VerifierKey | undefined,
): CheckedReceipt {
  const { statement } = receipt;
  const isFromHere = originOf(statement.community) === key?.name;
  return {
    statement,
    signature: signatureOn(receipt, key),
    isFromHere,
    isInLog: isFromHere && log.chainAt(statement.position) === statement.hash,
  };
}

function signatureOn(receipt: Receipt, ours: VerifierKey | undefined): Signature {
  const publicKey = Buffer.from(receipt.key, 'base64url');
  try {
    openReceipt(receipt, { name: originOf(receipt.statement.community), publicKey });
  } catch (error) {
    if (error instanceof NotProven) return 'not-valid';
    throw error;
  }
  return ours?.publicKey.equals(publicKey) ? 'ours' : 'with-another-key';
}
