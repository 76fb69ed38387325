// Shows the community's public key and checkpoint, on pages and in printed minutes.
import { formatPublicKey } from '../index.ts';
import type { Proofs } from '../proofs.service.ts';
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

/**
 * The key and checkpoint for printed documents. With a paper copy, people can tell if whoever runs the service later
 * changes the key or the history.
 */
export function PrintedKeyAndCheckpoint({ visit, seal }: { readonly visit: Visit; readonly seal: KeyAndCheckpoint }) {
  const { proofs: words } = visit.words;
  return (
    <div class="on-paper printed-seal">
      <h2>{words.key}</h2>
      <CopyableText>{seal.key}</CopyableText>
      <h2>{words.checkpoint({ entries: visit.say.number(visit.position) })}</h2>
      <CopyableText>{seal.checkpoint}</CopyableText>
      <p>{words.onPaper({ address: `${seal.site}/record/key?asOf=${visit.position}` })}</p>
    </div>
  );
}
