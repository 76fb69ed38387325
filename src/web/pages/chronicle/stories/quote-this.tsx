// The "Quote this" link, which adds a vote, protocol, total or refusal to a draft.
import { defined } from '#kernel';
import { mayWrite } from '#chronicle/media';
import type { Reference } from '#chronicle/stories';
import type { Visit } from '#web/visit.ts';

export function quoteThisPath({ kind, subject, material, unit, position }: Reference): string {
  const query = new URLSearchParams({ kind, subject, ...defined({ material, unit }), position: String(position) });
  return `/stories/quote?${query.toString()}`;
}

type Props = { readonly visit: Visit; readonly position?: number } & Omit<Reference, 'position'>;

/** Shown only to writers, under `More`. By default it quotes the moment that the page shows, even a past one. */
export function QuoteThisButton({ visit, position = visit.position, ...what }: Props) {
  if (!mayWrite(visit)) return null;
  return <a href={quoteThisPath({ ...what, position })}>{visit.words.stories.quoting.title}</a>;
}
