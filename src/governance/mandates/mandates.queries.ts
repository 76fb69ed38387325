// Queries on the view of mandates.
import type { Instant } from '#kernel';
import type { Read, ReaderOf } from '#runtime';
import type { mandatesView } from './mandates.view.ts';

export type BarrierRow = Read<typeof mandatesView.tables.barrier.columns>;

export const activeBarriers = ({ barrier }: ReaderOf<typeof mandatesView.tables>, now: Instant): BarrierRow[] =>
  [...barrier.scan({ state: 'raised' })].filter(({ until }) => now < until);
