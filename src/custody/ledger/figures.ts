// The community's figures for a material and a period. They sum the accounts of the community, its facilities and its
// members, and always add up:
//   stockAtStart + takenIn + made + found − wentOut − used − disposed − lost − stolen = inStock
import type { Unit } from '#kernel';

export const GAINS = ['takenIn', 'made', 'found'] as const;
export const LOSSES = ['wentOut', 'used', 'disposed', 'lost', 'stolen'] as const;

export const STOCK_CHANGES = [...GAINS, ...LOSSES] as const;
export type StockChange = (typeof STOCK_CHANGES)[number];

export const NO_CHANGES: Readonly<Record<StockChange, string>> = {
  takenIn: '0',
  made: '0',
  found: '0',
  wentOut: '0',
  used: '0',
  disposed: '0',
  lost: '0',
  stolen: '0',
};

/** `inStock` is the stock at the end of the period. */
export const MATERIAL_MEASURES = [...STOCK_CHANGES, 'inStock'] as const;
export type MaterialMeasure = (typeof MATERIAL_MEASURES)[number];

export const FIGURE_UNITS = ['KGM', 'LTR', 'H87'] as const;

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
