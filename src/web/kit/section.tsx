import type { ComponentChildren } from 'preact';

interface Props {
  readonly title: ComponentChildren;
  /** A day or a link, at the other end of the heading's line. */
  readonly aside?: ComponentChildren;
  readonly id?: string | undefined;
  readonly class?: string | undefined;
  readonly children?: ComponentChildren;
}

/** A part of a page, under its own heading. */
export const Section = ({ title, aside, children, ...attributes }: Props) => (
  <section {...attributes}>
    {aside ? (
      <div class="with-aside">
        <h2>{title}</h2>
        <span>{aside}</span>
      </div>
    ) : (
      <h2>{title}</h2>
    )}
    {children}
  </section>
);
