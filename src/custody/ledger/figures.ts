// The community's figures for a material and a period. They sum the accounts of the community, its facilities and its
// members, and always add up: stockAtStart + the gains − the losses = inStock.
import { addAmounts, subtractAmounts, type Unit } from '#kernel';

/** What is found is `openingStock` if it was there before the books began, and otherwise `otherFinds`. */
export const GAINS = ['takenIn', 'received', 'made', 'openingStock', 'otherFinds'] as const;
/** What is disposed of is `recovered` under the codes R2 to R13, and otherwise `destroyed`. */
export const LOSSES = ['passedOn', 'used', 'recovered', 'destroyed', 'lost', 'stolen'] as const;

/** What the ledger keeps sums of. Every other measure is made of these. */
export const STOCK_CHANGES = [...GAINS, ...LOSSES] as const;
export type StockChange = (typeof STOCK_CHANGES)[number];
export type StockChanges = Readonly<Record<StockChange, string>>;

export const NO_CHANGES: StockChanges = {
  takenIn: '0',
  received: '0',
  made: '0',
  openingStock: '0',
  otherFinds: '0',
  passedOn: '0',
  used: '0',
  recovered: '0',
  destroyed: '0',
  lost: '0',
  stolen: '0',
};

const COMBINED_MEASURES = ['found', 'wentOut', 'disposed', 'usedHere', 'lostOrStolen', 'inStock'] as const;

/** `inStock` is the stock at the end of the period. */
export const MATERIAL_MEASURES = [...STOCK_CHANGES, ...COMBINED_MEASURES] as const;
export type MaterialMeasure = (typeof MATERIAL_MEASURES)[number];

interface Formula {
  readonly plus: readonly StockChange[];
  readonly minus: readonly StockChange[];
}

const FORMULAS: Readonly<Record<(typeof COMBINED_MEASURES)[number], Formula>> = {
  found: { plus: ['openingStock', 'otherFinds'], minus: [] },
  wentOut: { plus: ['passedOn'], minus: ['received'] },
  disposed: { plus: ['recovered', 'destroyed'], minus: [] },
  // A run books its inputs as used, although its products are still here.
  usedHere: { plus: ['used'], minus: ['made'] },
  lostOrStolen: { plus: ['lost', 'stolen'], minus: [] },
  inStock: { plus: GAINS, minus: LOSSES },
};

const isStockChange = (measure: MaterialMeasure): measure is StockChange => measure in NO_CHANGES;

export const formulaOf = (measure: MaterialMeasure): Formula =>
  isStockChange(measure) ? { plus: [measure], minus: [] } : FORMULAS[measure];

/** What some changes add to a measure. */
export function amountOf(measure: MaterialMeasure, changes: Partial<StockChanges>): string {
  const { plus, minus } = formulaOf(measure);
  const sum = (names: readonly StockChange[]) => names.reduce((all, one) => addAmounts(all, changes[one] ?? '0'), '0');
  return subtractAmounts(sum(plus), sum(minus));
}

/** The measures of what changed hands with outside parties. They can be split by party. */
export const isTrade = (measure: MaterialMeasure | undefined): boolean =>
  measure === 'passedOn' || measure === 'received' || measure === 'wentOut';

export const FIGURE_UNITS = ['KGM', 'LTR', 'H87'] as const;
export type FigureUnit = (typeof FIGURE_UNITS)[number];

export const materialKey = ({ material, unit }: Record<'material' | 'unit', string>): string => `${material} ${unit}`;

/** Exact decimals. */
export type Amounts = Readonly<Record<MaterialMeasure | 'stockAtStart', string>>;

/** Every measure of a period, from the stock before it and the changes in it. */
export const completeAmounts = (stockAtStart: string, changes: StockChanges): Amounts => ({
  stockAtStart,
  ...changes,
  found: amountOf('found', changes),
  wentOut: amountOf('wentOut', changes),
  disposed: amountOf('disposed', changes),
  usedHere: amountOf('usedHere', changes),
  lostOrStolen: amountOf('lostOrStolen', changes),
  inStock: addAmounts(stockAtStart, amountOf('inStock', changes)),
});

export function sumChanges(rows: readonly StockChanges[]): StockChanges {
  const sums = { ...NO_CHANGES };
  for (const row of rows) for (const change of STOCK_CHANGES) sums[change] = addAmounts(sums[change], row[change]);
  return sums;
}

export interface MaterialFigures extends Amounts {
  readonly material: string;
  /** Kilograms, litres or pieces. They are never added to each other. */
  readonly unit: Unit;
}

/** A measure of trade, for one outside party. */
export interface PartyFigure {
  readonly party: string;
  readonly material: string;
  readonly unit: Unit;
  readonly amount: string;
}
