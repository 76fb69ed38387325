// For who gave an address and never confirmed it, as no letters left the service then, say: it is asked for once they do.
import type { Visit } from '../visit.ts';

export function Unconfirmed({ visit, address }: { readonly visit: Visit; readonly address: string }) {
  const { letters } = visit.words.joining;
  return (
    <p class="yours row">
      <span>
        <b>{letters.notConfirmed(address)}</b> {letters.confirmFirst}
      </span>
      <a class="btn" href="/my-page#letters">
        {letters.confirmIt}
      </a>
    </p>
  );
}
