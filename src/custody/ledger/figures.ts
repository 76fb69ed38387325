// The community's figures for a material and a period. They sum the accounts of the community, its facilities and its
// members, and always add up:
//   stockAtStart + takenIn + made + found − wentOut − used − disposed − lost − stolen = inStock
import type { Unit } from '#kernel';

export const GAINS = ['takenIn', 'made', 'found'] as const;
export const LOSSES = ['wentOut', 'used', 'disposed', 'lost', 'stolen'] as const;

/** `inStock` is the stock at the end of the period. */
export const MATERIAL_MEASURES = [...GAINS, ...LOSSES, 'inStock'] as const;
export type MaterialMeasure = (typeof MATERIAL_MEASURES)[number];

/** Exact decimals. */
export type Amounts = Readonly<Record<MaterialMeasure | 'stockAtStart', string>>;

export interface MaterialFigures extends Amounts {
  readonly material: string;
  /** Kilograms, litres or pieces. They are never added to each other. */
  readonly unit: Unit;
}

/** What went to one outside party, less what came back from it. */
export interface WentOut {
  readonly party: string;
  readonly material: string;
  readonly unit: Unit;
  readonly amount: string;
}
