import type { ComponentChildren } from 'preact';

interface Props {
  /** Cards. Leave out those that have nothing to show: a component that renders nothing still counts. */
  readonly main: readonly ComponentChildren[];
  readonly side: readonly ComponentChildren[];
}

/** Two columns on a desk. If the main one is empty, the first card of the other takes its place. */
export function Columns({ main, side }: Props) {
  const left = main.filter(Boolean);
  const right = side.filter(Boolean);
  return (
    <div class="two today">
      <div>{left.length > 0 ? left : right[0]}</div>
      <div>{left.length > 0 ? right : right.slice(1)}</div>
    </div>
  );
}
