// Shows the community's public key and checkpoint, on pages and in printed minutes.
import { formatPublicKey } from '../index.ts';
import type { Proofs } from '../proofs.service.ts';
import type { Visit } from '#web/visit.ts';

export interface KeyAndCheckpoint {
  readonly key: string;
  /** As of the visit's position. */
  readonly checkpoint: string;
  /** The service's public URL. */
  readonly site: string;
}

export const loadKeyAndCheckpoint = async (
  proofs: Proofs,
  { position }: Visit,
  site: string,
): Promise<KeyAndCheckpoint> => ({
  key: formatPublicKey(proofs.key()),
  checkpoint: await proofs.checkpoint(position),
  site,
});

/** Machine-readable text. One tap selects all of it. */
export const Verbatim = ({ children }: { readonly children: string }) => (
  <pre class="verbatim" translate={false}>
    {children}
  </pre>
);

/** Printed so that whoever runs the service cannot later alter the key or the checkpoint. */
export function PrintedKeyAndCheckpoint({ visit, seal }: { readonly visit: Visit; readonly seal: KeyAndCheckpoint }) {
  const { proofs: words } = visit.words;
  return (
    <div class="on-paper printed-seal">
      <h2>{words.key}</h2>
      <Verbatim>{seal.key}</Verbatim>
      <h2>{words.checkpoint({ entries: visit.say.number(visit.position) })}</h2>
      <Verbatim>{seal.checkpoint}</Verbatim>
      <p>{words.onPaper({ address: `${seal.site}/record/key?asOf=${visit.position}` })}</p>
    </div>
  );
}
