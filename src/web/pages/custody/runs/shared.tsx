// Components and formatting shared by the pages of facilities, runs and yields.
import type { CustodyTables } from '#custody';
import type { Quantity, Rejection } from '#kernel';
import { refusalText } from '#web/refused.tsx';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { describeMaterialAmount } from '../lots/naming.ts';

export interface ProductionPageProps {
  readonly visit: Visit;
  readonly custody: CustodyTables;
}

export const materialName = ({ custody }: ProductionPageProps, code: string): string =>
  custody.material.get(code)?.name ?? code;

export const materialOptions = ({ custody }: ProductionPageProps): (readonly [code: string, name: string])[] =>
  sortByName(custody.material.scan()).map(({ key, name }) => [key, name] as const);

/** For example, `80 kg of silk and 3 litres of oil`. */
export const describeAmounts = (
  { visit, custody }: ProductionPageProps,
  lines: readonly { readonly material: string; readonly quantity: Quantity }[],
): string =>
  visit.say.list(
    lines.map(({ material, quantity }) => describeMaterialAmount(visit, custody, { ...quantity, material })),
  );

export const isTicked = ({ refused }: Visit, name: string, atFirst = false): boolean =>
  refused ? refused.typed.has(name) : atFirst;

export interface Segment {
  /** In the same unit as the whole. */
  readonly mass: Quantity;
  readonly fill?: string;
  readonly class?: string;
}

/**
 * A bar that shows the parts of a whole. It is hidden from screen readers, since the figures always appear beside it.
 */
export function MassBar({ whole, segments }: { readonly whole: Quantity; readonly segments: readonly Segment[] }) {
  let end = 0;
  return (
    <svg class="mass-band" width="100%" height="36" aria-hidden="true">
      {segments.map(({ mass, ...look }) => {
        const width = (100 * Number(mass.amount)) / (Number(whole.amount) || 1);
        end += width;
        return <rect x={`${(end - width).toFixed(2)}%`} width={`${width.toFixed(2)}%`} height="100%" {...look} />;
      })}
    </svg>
  );
}

/** Shown instead of a form that the reader may not submit. */
export function NotAllowedNotice({ visit, refusal }: { readonly visit: Visit; readonly refusal: Rejection }) {
  return <p class="big">{visit.isPast ? visit.words.custody.runs.past : refusalText(visit, refusal)}</p>;
}
