// The community's public key and its checkpoint, as pages show them and the minutes print them.
import { keyText } from '../index.ts';
import type { Proofs } from '../services/index.ts';
import type { Visit } from '#web/visit.ts';

export interface Seal {
  readonly key: string;
  /** As of the visit's position. */
  readonly checkpoint: string;
  /** Where others reach the service. */
  readonly site: string;
}

export const sealOf = async (proofs: Proofs, { position }: Visit, site: string): Promise<Seal> => ({
  key: keyText(proofs.key()),
  checkpoint: await proofs.checkpoint(position),
  site,
});

/** Text that a program reads. One tap selects all of it. */
export const Verbatim = ({ children }: { readonly children: string }) => (
  <pre class="verbatim" translate={false}>
    {children}
  </pre>
);

/** On paper, the key and the checkpoint are out of reach of whoever runs the service. */
export function PrintedSeal({ visit, seal }: { readonly visit: Visit; readonly seal: Seal }) {
  const { proofs: words } = visit.words;
  return (
    <div class="on-paper printed-seal">
      <h2>{words.key}</h2>
      <Verbatim>{seal.key}</Verbatim>
      <h2>{words.checkpoint(visit.say.number(visit.position))}</h2>
      <Verbatim>{seal.checkpoint}</Verbatim>
      <p>{words.onPaper(`${seal.site}/record/key?asOf=${visit.position}`)}</p>
    </div>
  );
}
