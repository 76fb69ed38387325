// Shows the differences between two texts. Deletions and insertions are also labelled for screen readers.
import { diffPassages } from '#governance';
import type { Visit } from '../visit.ts';

export function TextDiff({ visit, from, to }: { readonly visit: Visit; readonly from: string; readonly to: string }) {
  const { lost, gained } = visit.words.decisions.amendments;
  return (
    <>
      {diffPassages(from, to).map(({ text, how }) => {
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
