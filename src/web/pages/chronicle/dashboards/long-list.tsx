// Folds away the end of a long list. Its rows stay in one list or table, and CSS hides them while the fold is closed.

/** How many rows are shown in a wide place, and in a narrow one. */
const ROWS = { wide: 5, narrow: 2 };

/** A fold for a single row would save nothing. */
const countFolded = (count: number, width: keyof typeof ROWS): number =>
  count > ROWS[width] + 1 ? count - ROWS[width] : 0;

/** The class of the row with this rank, counting from 0. */
export function foldRow(rank: number, count: number): string | undefined {
  if (rank >= count - countFolded(count, 'wide')) return 'extra';
  return rank >= count - countFolded(count, 'narrow') ? 'extra-if-narrow' : undefined;
}

interface Props {
  readonly id: string;
  /** Of all rows. */
  readonly count: number;
  readonly label: (folded: { count: number }) => string;
}

export function MoreRows({ id, count, label }: Props) {
  const wide = countFolded(count, 'wide');
  const narrow = countFolded(count, 'narrow');
  if (narrow === 0) return null;
  return (
    <details class={wide > 0 ? 'more-rows' : 'more-rows if-narrow'} id={id}>
      <summary>
        {wide > 0 && <span class="if-wide">{label({ count: wide })}</span>}
        <span class="if-narrow">{label({ count: narrow })}</span>
      </summary>
    </details>
  );
}
