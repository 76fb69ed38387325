import { toChildArray, type ComponentChildren } from 'preact';
import type { Visit } from '../visit.ts';

interface Props {
  readonly visit: Visit;
  /** Links and `ActionButton`s. Decide outside which of them apply: a component that renders nothing still counts. */
  readonly children?: ComponentChildren;
}

/** Folds away the rare actions on a thing. Without any, it is left out. */
export function More({ visit, children }: Props) {
  const actions = toChildArray(children).filter((action) => action !== '');
  if (actions.length === 0) return null;
  return (
    <details class="more no-print">
      <summary>{visit.words.frame.more}</summary>
      <div>{actions}</div>
    </details>
  );
}
