// Shows the community's public key and checkpoint.
import { formatPublicKey } from '#history/proofs';
import type { Proofs } from '#history/proofs/proofs.service.ts';
import type { Visit } from '#web/visit.ts';

export interface KeyAndCheckpoint {
  readonly key: string;
  /** The signed checkpoint at the log position that the page shows. */
  readonly checkpoint: string;
  /** The service's public URL. */
  readonly site: string;
}

export const loadKeyAndCheckpoint = async (
  proofs: Proofs,
  { position }: Visit,
  site: string,
): Promise<KeyAndCheckpoint> => ({
  key: formatPublicKey(proofs.publicKey()),
  checkpoint: await proofs.createCheckpoint(position),
  site,
});

/** Shows text that must be copied exactly, such as a key or a command. One tap selects all of it. */
export const CopyableText = ({ children }: { readonly children: string }) => (
  <pre class="verbatim" translate={false}>
    {children}
  </pre>
);
