// What the papers of a session have on paper alone: whose they are, and where to look them up.
import type { Visit } from '#web/visit.ts';

export const PaperHead = ({ visit, what }: { readonly visit: Visit; readonly what: string }) => (
  <p class="on-paper">
    {visit.community?.name}
    <b>{what}</b>
  </p>
);

/** `address`: of the page, as others reach it. */
export const PaperFoot = ({ visit, address }: { readonly visit: Visit; readonly address: string }) => (
  <p class="on-paper source">{visit.words.sessions.source(address, visit.say.number(visit.position))}</p>
);

/** Shown by its script alone: without one the browser's own menu prints. */
export const PrintButton = ({ visit }: { readonly visit: Visit }) => (
  <button class="btn line" type="button" data-print hidden>
    {visit.words.sessions.print}
  </button>
);
