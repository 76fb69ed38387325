// What stands beside a text that can be corrected: the link to do so, and its earlier wordings.
import type { ComponentChildren } from 'preact';
import type { Instant } from '#kernel';
import type { Visit } from '../visit.ts';

export const CorrectLink = ({ visit, href }: { readonly visit: Visit; readonly href: string }) => (
  <a class="correct no-print" href={href}>
    {visit.words.form.corrected.link}
  </a>
);

export interface Wording {
  readonly by: string;
  readonly at: Instant;
}

interface Props<W> {
  readonly visit: Visit;
  /** Oldest first, ending with the present one. Empty if the text was never corrected. */
  readonly wordings: readonly W[];
  readonly show: (wording: W) => ComponentChildren;
}

/** Says who last corrected a text, and unfolds to those earlier wordings that the reader may see, newest first. */
export function Corrected<W extends Wording>({ visit, wordings, show }: Props<W>) {
  const { corrected: words } = visit.words.form;
  const [present, ...earlier] = wordings.toReversed();
  if (!present) return null;
  const signed = ({ by, at }: W) => ({ name: visit.name(by), when: visit.say.dayAndTime(at) });
  if (earlier.length === 0) return <p class="soft small">{words.by(signed(present))}</p>;
  return (
    <details class="corrected">
      <summary>{words.by(signed(present))}</summary>
      {earlier.map((wording) => (
        <div>
          <p class="soft">{words.earlier(signed(wording))}</p>
          {show(wording)}
        </div>
      ))}
    </details>
  );
}
