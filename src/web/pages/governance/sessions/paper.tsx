// The header, footer and print button for a session's printed documents. They name the community and the online source.
import type { Visit } from '#web/visit.ts';

export const PaperHead = ({ visit, what }: { readonly visit: Visit; readonly what: string }) => (
  <p class="on-paper">
    {visit.community?.name}
    <b>{what}</b>
  </p>
);

interface FootProps {
  readonly visit: Visit;
  /** The page's public URL. */
  readonly address: string;
  readonly publicKey?: string;
}

/** The footer of a printed document, which says where to find it online. */
export const PaperFoot = ({ visit: { words, say, position }, address, publicKey }: FootProps) => (
  <p class="on-paper source">
    {words.sessions.source({ address, entry: say.number(position) })}
    {publicKey && (
      <small class="public-key" translate={false}>
        {words.sessions.key({ key: publicKey })}
      </small>
    )}
  </p>
);
