// Display names for parties, materials and lots on the material pages.
import { lotNumberOf, type LotRow, type MaterialRow } from '#custody';
import { describeWeighedAmount } from '#web/kit/amount.tsx';
import { nameInSentence } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';

/** The party that a sentence is about: the whole community, the reader, or somebody else by name. */
interface Who {
  readonly is: 'us' | 'you' | 'other';
  readonly name: string;
}

export const isReader = ({ viewer }: Visit, id: string): boolean => id === viewer.person;

export function partyRelativeToReader(visit: Visit, id: string): Who {
  const { viewer, community } = visit;
  return {
    is: isReader(visit, id) ? 'you' : id === community?.community && viewer.member ? 'us' : 'other',
    name: visit.name(id),
  };
}

/** Names a party as the object of a preposition: `all of us`, `you`, or its name. */
export const partyAsObject = (visit: Visit, id: string): string =>
  visit.words.materials.whom(partyRelativeToReader(visit, id));

/** The arguments for a text about an owner. Some languages word it differently when the reader is the owner. */
export const describeOwner = (visit: Visit, id: string) => ({
  owner: partyAsObject(visit, id),
  ownerIsYou: isReader(visit, id),
});

/** A material's name in the form used in the middle of a sentence. */
export function materialInSentence(
  { words }: Visit,
  { material }: { readonly material: { get(key: string): MaterialRow | undefined } },
  code: string,
): string {
  return nameInSentence(words, material.get(code)?.name ?? code);
}

/** Codes of the materials that went into a lot. */
export const inputsOf = ({ madeOf }: LotRow): readonly string[] => madeOf ?? [];

/** For example, `4,300 kg of glass cullet`. */
export const describeMaterialAmount = (
  visit: Visit,
  tables: Parameters<typeof materialInSentence>[1],
  row: Pick<LotRow, 'amount' | 'unit' | 'material'>,
): string => describeWeighedAmount(visit, row, materialInSentence(visit, tables, row.material));

/** Stands for the source of a lot that has several. */
export const describeMixedOrigin = ({ words }: Visit, { unit }: Pick<LotRow, 'unit'>): string =>
  unit === 'H87' ? words.custody.counts.sheet.things : words.custody.counts.sheet.heap;

/** Splits a lot number so that it is easier to read aloud: `c22e3d1c` → `c22e 3d1c`. */
export const formatLotNumber = (number: string): string => `${number.slice(0, 4)} ${number.slice(4)}`;

/** A lot's number with a non-breaking space, for use in a sentence. */
export const formatNonBreakingLotNumber = (lot: string): string =>
  formatLotNumber(lotNumberOf(lot)).replace(' ', '\u00a0');

/** For example, `Lot c22e 3d1c`. */
export const formatLotName = ({ words }: Visit, lot: string): string =>
  words.materials.number({ number: formatNonBreakingLotNumber(lot) });
