// The header, footer and print button for a session's printed documents. They name the community and the online source.
import type { Visit } from '#web/visit.ts';

export const PaperHead = ({ visit, what }: { readonly visit: Visit; readonly what: string }) => (
  <p class="on-paper">
    {visit.community?.name}
    <b>{what}</b>
  </p>
);

/** The footer of a printed document, which says where to find it online. `address` is the page's public URL. */
export const PaperFoot = ({ visit, address }: { readonly visit: Visit; readonly address: string }) => (
  <p class="on-paper source">{visit.words.sessions.source({ address, entry: visit.say.number(visit.position) })}</p>
);
