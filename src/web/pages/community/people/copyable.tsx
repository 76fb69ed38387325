import type { ComponentChildren } from 'preact';
import { buttonClass, type ButtonStyle } from '#web/kit/button-link.tsx';
import type { Visit } from '#web/visit.ts';

interface Props extends Pick<ButtonStyle, 'variant'> {
  readonly visit: Visit;
  readonly text: string;
  /** The button's text. */
  readonly label: string;
  /** Further buttons. */
  readonly children?: ComponentChildren;
}

/** Text to paste elsewhere. Its button needs the page to list the script `copy-text`. */
export const Copyable = ({ visit, text, label, variant, children }: Props) => (
  <div class="copyable">
    <code translate={false}>{text}</code>
    <button
      type="button"
      class={buttonClass({ variant })}
      aria-live="polite"
      data-copy={text}
      data-copied={visit.words.joining.link.copiedText}
    >
      {label}
    </button>
    {children}
  </div>
);
