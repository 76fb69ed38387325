// The lot by which arbiters are drawn: nobody controls it alone, and anybody who has its seed and the candidates draws the same.
import { createHmac, hash } from 'node:crypto';

const sha256 = (text: string): string => hash('sha256', text, 'hex');

/** So many secrets does a vote have: one for each dispute that there can be. */
export const MOST_ON_A_VOTE = 100;

/**
 * The service's part in the lots of a vote: a chain of secrets, each the SHA-256 of the one that is revealed after it (L. Lamport, 1981). With the
 * `n`th dispute, from 1, the `n`th secret is revealed; `0` is what they are held to, told before anybody can open one.
 */
export function secretOf(key: Uint8Array, vote: string, n: number): string {
  let secret = createHmac('sha256', key).update(vote).digest('hex');
  for (let left = MOST_ON_A_VOTE - n; left > 0; left -= 1) secret = sha256(secret);
  return secret;
}

/** Whether the `n`th secret is the one that was committed to. */
export function isCommitted(commitment: string, secret: string, n: number): boolean {
  let held = secret;
  for (let step = 0; step < n; step += 1) held = sha256(held);
  return held === commitment;
}

/**
 * SHA-256 over three lines: the root of the vote's sealed roll, the secret that the service had committed to before the dispute was opened, and the dispute's
 * id, which comes from who opened it and did not know the secret.
 */
export const seedOf = (rollRoot: string, secret: string, dispute: string): string =>
  sha256([rollRoot, secret, dispute].join('\n'));
