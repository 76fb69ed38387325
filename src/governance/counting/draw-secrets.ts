// The secrets and seed for drawing arbiters. No one controls a draw alone, and anyone with the seed and candidates can
// repeat it.
import { createHmac, hash } from 'node:crypto';

const sha256 = (text: string): string => hash('sha256', text, 'hex');

/** The maximum number of disputes about one vote. The vote has one secret for each. */
export const MAX_DISPUTES_PER_VOTE = 100;

/**
 * The service's contribution to a vote's draws: a hash chain, in which each secret is the SHA-256 of the next one to be
 * revealed (L. Lamport, 1981). The `n`th dispute reveals the `n`th secret. Secret 0 is the commitment, published before
 * anyone can open a dispute.
 */
export function drawSecretOf(key: Uint8Array, vote: string, n: number): string {
  let secret = createHmac('sha256', key).update(vote).digest('hex');
  for (let left = MAX_DISPUTES_PER_VOTE - n; left > 0; left -= 1) secret = sha256(secret);
  return secret;
}

/** Whether the `n`th secret is the one that was committed to. */
export function matchesCommitment(commitment: string, secret: string, n: number): boolean {
  let held = secret;
  for (let step = 0; step < n; step += 1) held = sha256(held);
  return held === commitment;
}

/**
 * The seed for drawing arbiters. It is the SHA-256 of three lines: the root of the vote's sealed roll, the secret that
 * the service committed to in advance, and the dispute's id. The id comes from the disputant, who did not know the
 * secret.
 */
export const computeDrawSeed = (rollRoot: string, secret: string, dispute: string): string =>
  sha256([rollRoot, secret, dispute].join('\n'));
