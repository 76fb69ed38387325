// Finds a material's factors, and puts them into words.
import type { CustodyTables } from '#custody';
import { maySee } from '#kernel';
import { formatExactNumber } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { FIGURE_UNITS, materialKey, type FigureUnit } from '#custody/ledger/figures.ts';
import { factorsView, listFactorsOf, type Factor } from '#custody/factors/factors.view.ts';

/** Empty if the reader may not see factors. */
export async function loadFactorsOf(visit: Visit, material: string): Promise<Factor[]> {
  if (!maySee(visit.viewer, ['community'])) return [];
  return listFactorsOf(await visit.read(factorsView), material);
}

/** The units in which a material was ever kept, then those of its other factors. Kilograms if there are none. */
export function unitsOf({ stock }: CustodyTables, material: string, factors: readonly Factor[]): FigureUnit[] {
  const kept = FIGURE_UNITS.filter((unit) => stock.get(materialKey({ material, unit })));
  const units = [...new Set([...kept, ...factors.map(({ unit }) => unit)])];
  return units.length > 0 ? units : ['KGM'];
}

/** The form's `factor` parameter is a factor's first day, or one of these two. Without it, the form is for the latest. */
export const FIRST_FACTOR = 'first';
export const NEW_FACTOR = 'new';

export const nameInLink = ({ from }: Factor): string => from ?? FIRST_FACTOR;

/** Puts a factor's first day before a text, if it has one. */
export const withFirstDay = ({ words, say }: Visit, { from }: Factor, text: string): string =>
  from === null ? text : `${words.custody.factors.from({ day: say.dayAndYear(say.noonOn(from)) })} ${text}`;

export const formatFactor = (visit: Visit, { amount, unit }: Factor): string =>
  `${formatExactNumber(visit, amount)} ${visit.words.custody.factors.form.fields.unit.options[unit]}`;

/** Above this many kilograms for a kilogram or a litre, the source probably gave the factor per tonne. */
const UNUSUALLY_HIGH = 50;

export function describeFactor(visit: Visit, factor: Factor): string {
  const { sourced, high } = visit.words.custody.factors;
  const said = withFirstDay(visit, factor, sourced({ factor: formatFactor(visit, factor), source: factor.source }));
  return factor.unit !== 'H87' && Number(factor.amount) > UNUSUALLY_HIGH ? `${high} ${said}` : said;
}
