// The "Quote this" link, which adds a vote, protocol, total or refusal to a draft.
import { mayWrite } from '../../media/index.ts';
import type { Reference } from '../index.ts';
import { ButtonLink } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';

export function quoteThisPath({ kind, subject, material, position }: Reference): string {
  const query = new URLSearchParams({ kind, subject, ...(material && { material }), position: String(position) });
  return `/stories/quote?${query.toString()}`;
}

type Props = { readonly visit: Visit; readonly position?: number } & Omit<Reference, 'position'>;

/**
 * A "Quote this" button, shown only to writers. By default it quotes the moment that the page shows, which may be in
 * the past.
 */
export function QuoteThisButton({ visit, position = visit.position, ...what }: Props) {
  if (!mayWrite(visit)) return null;
  return (
    <p class="acts no-print">
      <ButtonLink variant="secondary" href={quoteThisPath({ ...what, position })}>
        {visit.words.stories.quoting.title}
      </ButtonLink>
    </p>
  );
}
