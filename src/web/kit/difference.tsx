// Shows the differences between two texts. Deletions and insertions are also labelled for screen readers.
import { diffPassages } from '#governance';
import { directionOf, dropUnpairedMarks } from '#messages';
import type { Visit } from '../visit.ts';

/** Part of a text, perhaps of a word. It is not isolated, so that Arabic letters still join up. */
const Piece = ({ text }: { readonly text: string }) => dropUnpairedMarks(text);

export function TextDiff({ visit, from, to }: { readonly visit: Visit; readonly from: string; readonly to: string }) {
  const { lost, gained } = visit.words.decisions.amendments;
  const dir = directionOf(to + from);
  const passages = diffPassages(from, to).map(({ text, how }) => {
    if (how === 'kept') return <Piece text={text} />;
    return how === 'lost' ? (
      <del>
        <span class="unseen">{lost}: </span>
        <Piece text={text} />
      </del>
    ) : (
      <ins>
        <span class="unseen">{gained}: </span>
        <Piece text={text} />
      </ins>
    );
  });
  return dir ? <span dir={dir}>{passages}</span> : <>{passages}</>;
}

/** For a short value, which is easier to read whole: the old one, and the new one below it. */
export function ValueDiff({ visit, from, to }: Parameters<typeof TextDiff>[0]) {
  return (
    <>
      {from && <TextDiff visit={visit} from={from} to="" />}
      {from && to && <br />}
      {to && <TextDiff visit={visit} from="" to={to} />}
    </>
  );
}

/** Explains the marks. Screen readers do not need it. */
export function TextDiffKey({ visit }: { readonly visit: Visit }) {
  const { lost, gained } = visit.words.decisions.amendments;
  return (
    <p class="soft" aria-hidden="true">
      <del>{lost}</del> · <ins>{gained}</ins>
    </p>
  );
}
