// Shows the differences between two texts. Deletions and insertions are also labelled for screen readers.
import { passages } from '#governance';
import type { Visit } from '../visit.ts';

export function Difference({ visit, from, to }: { readonly visit: Visit; readonly from: string; readonly to: string }) {
  const { lost, gained } = visit.words.decisions.amendments;
  return (
    <>
      {passages(from, to).map(({ text, how }) => {
        if (how === 'kept') return text;
        return how === 'lost' ? (
          <del>
            <span class="unseen">{lost}: </span>
            {text}
          </del>
        ) : (
          <ins>
            <span class="unseen">{gained}: </span>
            {text}
          </ins>
        );
      })}
    </>
  );
}
