// A receipt is the service's signed statement that an entry is in the log. It does not reveal the entry's contents, so
// a ballot's receipt proves that a person voted, but not how.
import { canonicalJson, INSTANT, isUuid, type Instant } from '#kernel';
import { logOriginName } from './checkpoint.ts';
import { verifyProof } from './entry-proof.ts';
import type { ProvenExcerpt } from './excerpt.ts';
import { NotProven } from './not-proven.ts';
import { isSignedBy, type Signer, type VerifierKey } from './note.ts';

export interface Statement {
  readonly format: 'biolithic-receipt-1';
  /** Id of the community. */
  readonly community: string;
  /** The entry's position in the log. */
  readonly position: number;
  /** The log's chain hash at that position, which covers the entry and all earlier ones. */
  readonly hash: string;
  /** The entry's timestamp in the log. */
  readonly time: Instant;
}

export interface Receipt {
  readonly statement: Statement;
  /** Ed25519 public key, base64url. */
  readonly key: string;
  /** Ed25519 signature over the canonical JSON (RFC 8785) of the statement, base64url. */
  readonly signature: string;
  /**
   * The proof that the entry is in the log, in `.tlog-proof` format. It covers the log up to that entry. Older receipts
   * have none.
   */
  readonly proof?: string;
}

const HASH = /^[0-9a-f]{64}$/;
const KEY = /^[\w-]{43}$/;
const SIGNATURE = /^[\w-]{86}$/;

const toCanonicalBytes = (statement: Statement): Buffer => Buffer.from(canonicalJson(statement));
const matchesPattern = (value: unknown, form: RegExp): value is string => typeof value === 'string' && form.test(value);

export const signReceipt = (statement: Statement, signer: Signer): Receipt => ({
  statement,
  key: signer.publicKey.toString('base64url'),
  signature: signer.sign(toCanonicalBytes(statement)).toString('base64url'),
});

/** Whether the key in the receipt signed its statement. This does not check who owns that key. */
export const hasValidSignature = ({ statement, key, signature }: Receipt): boolean =>
  isSignedBy(Buffer.from(key, 'base64url'), toCanonicalBytes(statement), Buffer.from(signature, 'base64url'));

/** Returns undefined if the text is not a receipt. */
export function parseReceipt(text: string): Receipt | undefined {
  let read: unknown;
  try {
    read = JSON.parse(text);
  } catch {
    return undefined;
  }
  const { statement, key, signature, proof } = (read ?? {}) as Partial<Record<keyof Receipt, unknown>>;
  const { format, community, position, hash, time } = (statement ?? {}) as Partial<Record<keyof Statement, unknown>>;
  const isPlaced = isUuid(community) && typeof position === 'number' && Number.isSafeInteger(position) && position > 0;
  if (format !== 'biolithic-receipt-1' || !isPlaced || !matchesPattern(hash, HASH) || !matchesPattern(time, INSTANT))
    return undefined;
  if (!matchesPattern(key, KEY) || !matchesPattern(signature, SIGNATURE)) return undefined;
  const receipt: Receipt = { statement: { format, community, position, hash, time }, key, signature };
  if (proof === undefined) return receipt;
  return typeof proof === 'string' ? { ...receipt, proof } : undefined;
}

/**
 * Verifies that `key` signed the receipt. If the receipt has a proof, returns the log's root as of its entry.
 * @throws NotProven
 */
export function verifyReceipt(receipt: Receipt, key: VerifierKey): Buffer | undefined {
  const { statement, proof } = receipt;
  if (receipt.key !== key.publicKey.toString('base64url') || logOriginName(statement.community) !== key.name)
    throw new NotProven('other-key', 'the receipt was not signed with this key');
  if (!hasValidSignature(receipt)) throw new NotProven('bad-signature', 'the receipt was changed after it was signed');
  if (proof === undefined) return undefined;
  const { position, size, chain, root } = verifyProof(proof, key);
  if (position !== statement.position || size !== position || chain !== statement.hash)
    throw new NotProven('malformed', 'the proof in the receipt is about another entry');
  return root;
}

export type ReceiptFinding =
  /** The excerpt contains the entry, and the history up to it is unchanged since the receipt was issued. */
  | 'same-history'
  /** The excerpt's entry has the receipt's hash. This is all that an older receipt without a proof can show. */
  | 'same-hash'
  /** The excerpt does not contain the entry. */
  | 'not-shown'
  /** The same key has signed two different histories. */
  | 'rewritten';

/**
 * Compares a receipt with an excerpt of the log.
 * @throws NotProven if the receipt itself is not valid for this key
 */
export function compareReceipt(receipt: Receipt, excerpt: ProvenExcerpt, key: VerifierKey): ReceiptFinding {
  const root = verifyReceipt(receipt, key);
  const { position, hash } = receipt.statement;
  const shown = excerpt.rootAt(position);
  if (!shown) return 'not-shown';
  if (excerpt.chainAt(position) !== hash) return 'rewritten';
  if (!root) return 'same-hash';
  return root.equals(shown) ? 'same-history' : 'rewritten';
}
