import type { ComponentChildren } from 'preact';

interface Props {
  readonly title: ComponentChildren;
  readonly id?: string | undefined;
  readonly class?: string | undefined;
  readonly children?: ComponentChildren;
}

/** A part of a page, under its own heading. */
export const Section = ({ title, children, ...attributes }: Props) => (
  <section {...attributes}>
    <h2>{title}</h2>
    {children}
  </section>
);
