import { createContext, toChildArray, type ComponentChildren } from 'preact';
import { useContext } from 'preact/hooks';
import type { Visit } from '../visit.ts';

/** Links that the site's frame adds to the open page's `More`. */
export const MoreFromFrame = createContext<ComponentChildren>(null);

interface Props {
  readonly visit: Visit;
  readonly label?: string;
  /** Links and `ActionButton`s. Decide outside which of them apply: a component that renders nothing still counts. */
  readonly children?: ComponentChildren;
}

/** Folds away the rare actions on a thing. Without any, it is left out. */
export function More({ visit, label = visit.words.frame.more, children }: Props) {
  const actions = toChildArray([useContext(MoreFromFrame), children]).filter((action) => action !== '');
  if (actions.length === 0) return null;
  return (
    <details class="more no-print">
      <summary>{label}</summary>
      <div>{actions}</div>
    </details>
  );
}
