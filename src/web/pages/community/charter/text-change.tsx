// Shows how a proposal changes the charter's text.
import { TextDiff, TextDiffKey } from '#web/kit/difference.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';

export interface TextChange {
  readonly replaces: string;
  readonly text: string;
}

/** How many unchanged lines are shown before and after the change. A blank line counts. */
const CONTEXT_LINES = 2;

/** Leaves out the unchanged start and end of a long text, so that nobody has to search for the change. */
export function narrowToChange({ replaces, text }: TextChange): readonly [from: string, to: string] {
  const from = replaces.split('\n');
  const to = text.split('\n');
  const shortest = Math.min(from.length, to.length);
  let same = 0;
  let sameAtEnd = 0;
  while (same < shortest && from[same] === to[same]) same += 1;
  while (same + sameAtEnd < shortest && from.at(-1 - sameAtEnd) === to.at(-1 - sameAtEnd)) sameAtEnd += 1;
  const before = Math.max(same - CONTEXT_LINES, 0);
  const after = Math.max(sameAtEnd - CONTEXT_LINES, 0);
  const narrow = (lines: readonly string[]): string =>
    [before > 0 ? '[…]' : [], lines.slice(before, lines.length - after), after > 0 ? '[…]' : []].flat().join('\n');
  return [narrow(from), narrow(to)];
}

export function CharterTextChange({ visit, change }: { readonly visit: Visit; readonly change: TextChange }) {
  const [from, to] = narrowToChange(change);
  return (
    <div class="text-change">
      <h3 class="soft">{visit.words.charter.text.difference}</h3>
      <UserText class="big">
        <TextDiff visit={visit} from={from} to={to} />
      </UserText>
      <TextDiffKey visit={visit} />
    </div>
  );
}
