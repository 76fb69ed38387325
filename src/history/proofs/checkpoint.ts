// Checkpoints (c2sp.org/tlog-checkpoint). A checkpoint is a community's signed statement of its log's size and Merkle
// root.
import { encodeBase64, parseCount, parseHash } from './encoding.ts';
import { NotProven } from './not-proven.ts';
import { verifyNote, signNote, type Signer, type VerifierKey } from './note.ts';

export interface TreeHead {
  /** The number of entries in the log, which equals the position of the last one. */
  readonly size: number;
  readonly root: Buffer;
}

/** The name of a community's log (its "origin"). The community's signing key has the same name. */
export const logOriginName = (community: string): string => `biolithic/${community}`;

export const signCheckpoint = ({ size, root }: TreeHead, signer: Signer): string =>
  signNote(`${signer.name}\n${size}\n${encodeBase64(root)}\n`, signer);

/** @throws NotProven */
export function verifyCheckpoint(checkpoint: string, key: VerifierKey): TreeHead {
  const [origin, size, root] = verifyNote(checkpoint, key).split('\n');
  if (origin !== key.name) throw new NotProven('malformed', `it is not a checkpoint of ${key.name}`);
  return { size: parseCount(size), root: parseHash(root) };
}
