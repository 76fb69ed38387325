import type { ComponentChildren } from 'preact';

interface Props {
  readonly title: string;
  readonly spark?: ComponentChildren;
  readonly notes?: readonly ComponentChildren[];
  readonly children: ComponentChildren;
}

/** A label and its figure, inside a `<dl class="tiles">`. */
export const Tile = ({ title, spark, notes, children }: Props) => (
  <div>
    <dt>{title}</dt>
    <dd class="figure">
      <b>{children}</b>
      {spark}
    </dd>
    {notes?.map((note) => note && <dd>{note}</dd>)}
  </div>
);
