// What things and people are called on the pages of materials.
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

/** `all of us`, `you`, or the name: as it stands after `by`, `to` and `for`. */
export const whom = (visit: Visit, id: string): string => visit.words.materials.whom(whoIs(visit, id));

/** Name of a material within a sentence. */
export function stuffOf(
  { words }: Visit,
  { material }: { readonly material: { get(key: string): MaterialRow | undefined } },
  code: string,
): string {
  return words.materials.stuff(material.get(code)?.name ?? code);
}

/** Codes of the materials that went into a lot. */
export const inputsOf = ({ madeOf }: LotRow): readonly string[] => (madeOf ?? []) as readonly string[];

/** `4.3 tonnes of glass cullet`. */
export const what = (
  visit: Visit,
  tables: Parameters<typeof stuffOf>[1],
  row: Pick<LotRow, 'amount' | 'unit' | 'material'>,
): string => visit.words.materials.of(visit.amount(quantityOf(row)), stuffOf(visit, tables, row.material));

/** `c22e3d1c` → `c22e 3d1c`: read out in two breaths. */
export const numberShown = (number: string): string => `${number.slice(0, 4)} ${number.slice(4)}`;

/** A lot's number within a sentence, where it stays on one line. */
export const lotNumber = (lot: string): string => numberShown(numberOf(lot)).replace(' ', '\u00a0');

/** `Lot c22e 3d1c`. */
export const lotName = ({ words }: Visit, lot: string): string => words.materials.number(lotNumber(lot));
