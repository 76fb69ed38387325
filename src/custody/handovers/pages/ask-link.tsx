// The link to the request form, for readers who can use it.
import { asksFor } from '#custody';
import type { Visit } from '#web/visit.ts';

export const mayAsk = (visit: Visit): boolean => !visit.isPast && asksFor(visit).length > 0;

export const AskLink = ({ visit }: { readonly visit: Visit }) =>
  mayAsk(visit) ? (
    <p class="acts">
      <a class="btn" href="/requests/new">
        {visit.words.custody.handovers.asking.title}
      </a>
    </p>
  ) : null;
