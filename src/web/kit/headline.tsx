import type { ComponentChildren } from 'preact';

interface Props {
  /** The headline: one sentence. */
  readonly children: ComponentChildren;
  /** One quiet line under it. */
  readonly detail?: ComponentChildren;
  /** The page's main button, and its `More`. On a phone they come last, if the headline's parent is `.acts-last`. */
  readonly actions?: ComponentChildren;
}

/** The top of a page. */
export const Headline = ({ children, detail, actions }: Props) => (
  <div class="headline">
    <div>
      <h1>{children}</h1>
      {detail && <p>{detail}</p>}
    </div>
    {actions && <div class="acts no-print">{actions}</div>}
  </div>
);
