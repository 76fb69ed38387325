// The dashboard's weights that a town hall asks for, without money, names or incidents.
import { convert, type Period } from '#kernel';
import type { Dashboard, ShownAmounts } from './dashboard.ts';

export const TONNAGE_MEASURES = ['takenIn', 'passedOn', 'disposed'] as const;

export type Tonnes = Readonly<Record<(typeof TONNAGE_MEASURES)[number], string>>;

export interface Tonnage extends Period {
  readonly materials: readonly (Tonnes & { readonly material: string; readonly name: string })[];
  /** Null if the period has not begun. */
  readonly total: Tonnes | null;
  /** The names of the materials that moved, but are counted in litres or pieces. */
  readonly unweighed: readonly string[];
}

function toTonnes(amounts: ShownAmounts): Tonnes {
  const tonnesOf = (measure: keyof Tonnes) => convert({ amount: amounts[measure] ?? '0', unit: 'KGM' }, 'TNE').amount;
  return { takenIn: tonnesOf('takenIn'), passedOn: tonnesOf('passedOn'), disposed: tonnesOf('disposed') };
}

/** @param dashboard as members see it, for all materials */
export function toTonnage({ from, to, custody }: Dashboard): Tonnage {
  const moved = (custody?.materials ?? []).filter((one) => TONNAGE_MEASURES.some((measure) => one[measure] !== '0'));
  return {
    from,
    to,
    materials: moved
      .filter(({ unit }) => unit === 'KGM')
      .map((one) => ({ material: one.material, name: one.name, ...toTonnes(one) })),
    total: custody && toTonnes(custody),
    unweighed: moved.filter(({ unit }) => unit !== 'KGM').map(({ name }) => name),
  };
}
