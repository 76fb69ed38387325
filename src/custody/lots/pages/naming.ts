// Display names for parties, materials and lots on the material pages.
import { numberOf, type LotRow, type MaterialRow } from '#custody';
import { quantityOf } from '#kernel';
import type { Visit } from '#web/visit.ts';
import type { Who } from '#web/words/who.ts';

export function whoIs(visit: Visit, id: string): Who {
  const { viewer, community } = visit;
  return {
    is: id === viewer.person ? 'you' : id === community?.community && viewer.member ? 'us' : 'other',
    name: visit.name(id),
  };
}

/** Names a party as the object of a preposition: `all of us`, `you`, or its name. */
export const whom = (visit: Visit, id: string): string => visit.words.materials.whom(whoIs(visit, id));

/** A material's name in the form used in the middle of a sentence. */
export function stuffOf(
  { words }: Visit,
  { material }: { readonly material: { get(key: string): MaterialRow | undefined } },
  code: string,
): string {
  return words.materials.stuff(material.get(code)?.name ?? code);
}

/** Codes of the materials that went into a lot. */
export const inputsOf = ({ madeOf }: LotRow): readonly string[] => (madeOf ?? []) as readonly string[];

/** For example, `4.3 tonnes of glass cullet`. */
export const what = (
  visit: Visit,
  tables: Parameters<typeof stuffOf>[1],
  row: Pick<LotRow, 'amount' | 'unit' | 'material'>,
): string => visit.words.materials.of(visit.amount(quantityOf(row)), stuffOf(visit, tables, row.material));

/** Splits a lot number so that it is easier to read aloud: `c22e3d1c` → `c22e 3d1c`. */
export const numberShown = (number: string): string => `${number.slice(0, 4)} ${number.slice(4)}`;

/** A lot's number with a non-breaking space, for use in a sentence. */
export const lotNumber = (lot: string): string => numberShown(numberOf(lot)).replace(' ', '\u00a0');

/** For example, `Lot c22e 3d1c`. */
export const lotName = ({ words }: Visit, lot: string): string => words.materials.number(lotNumber(lot));
