// Finds a material's factors, and puts them into words.
import type { CustodyTables } from '#custody';
import { maySee } from '#kernel';
import type { Read } from '#runtime';
import { formatExactNumber } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { FIGURE_UNITS, materialKey, type FigureUnit } from '../../ledger/figures.ts';
import { factorsView } from '../factors.view.ts';

export type Factor = Read<typeof factorsView.tables.factor.columns>;

/** Empty if the reader may not see factors. */
export async function loadFactorsOf(visit: Visit, material: string): Promise<Factor[]> {
  if (!maySee(visit.viewer, ['community'])) return [];
  const { factor } = await visit.read(factorsView);
  return FIGURE_UNITS.flatMap((unit) => factor.get(materialKey({ material, unit })) ?? []);
}

/** The units in which a material was ever kept, then those of its other factors. Kilograms if there are none. */
export function unitsOf({ stock }: CustodyTables, material: string, factors: readonly Factor[]): FigureUnit[] {
  const kept = FIGURE_UNITS.filter((unit) => stock.get(materialKey({ material, unit })));
  const units = [...new Set([...kept, ...factors.map(({ unit }) => unit)])];
  return units.length > 0 ? units : ['KGM'];
}

export const formatFactor = (visit: Visit, { amount, unit }: Factor): string =>
  `${formatExactNumber(visit, amount)} ${visit.words.custody.factors.form.fields.unit.options[unit]}`;

/** Above this many kilograms for a kilogram or a litre, the source probably gave the factor per tonne. */
const UNUSUALLY_HIGH = 50;

export function describeFactor(visit: Visit, factor: Factor): string {
  const { sourced, high } = visit.words.custody.factors;
  const said = sourced({ factor: formatFactor(visit, factor), source: factor.source });
  return factor.unit !== 'H87' && Number(factor.amount) > UNUSUALLY_HIGH ? `${high} ${said}` : said;
}
