// Formats the yard's texts and numbers in the keeper's language.
import type { Quantity, Unit } from '#kernel';
import { marksOfUnit, parseAmount, splitAmount } from '#web/kit/typed-amount.ts';
import type { intake } from '../texts.ts';
import { TEMPORARY_LOT_PREFIX, type Yard, type YardLot } from './yard.ts';

export type YardWords = typeof intake & { readonly locale: string };
export type YardFormats = ReturnType<typeof createYardFormats>;

export interface Screen {
  readonly yard: Yard;
  readonly say: YardFormats;
}

export function createYardFormats(yard: Yard, words: YardWords) {
  const { now, timeZone, units, materials, recipients, members, departed = [] } = yard;
  const { locale } = words;
  const numbers = new Intl.NumberFormat(locale, { maximumFractionDigits: 9 });
  const formatNumber = ({ amount }: Quantity): string => numbers.format(Number(amount));
  const formatUnit = (code: Unit, many = true): string => units[code]?.[many ? 1 : 0] ?? code;
  const formatQuantity = (quantity: Quantity): string =>
    `${formatNumber(quantity)}\u00a0${formatUnit(quantity.unit, quantity.amount !== '1')}`;
  const formatDay = (ms: number): string => new Date(ms).toLocaleDateString(locale, { timeZone, dateStyle: 'medium' });
  const formatTime = (ms: number): string => new Date(ms).toLocaleTimeString(locale, { timeZone, timeStyle: 'short' });
  const nameMaterial = (code: string): string => materials.find(({ id }) => id === code)?.stuff ?? code;
  return {
    words,
    material: nameMaterial,
    number: formatNumber,
    unit: formatUnit,
    amount: formatQuantity,
    what({ quantity, material: code }: Pick<YardLot, 'quantity' | 'material'>): string {
      const material = nameMaterial(code);
      return quantity.unit === 'H87'
        ? words.times({ count: formatNumber(quantity), material })
        : words.of({ amount: formatQuantity(quantity), material });
    },
    label: (lot: string): string =>
      lot.startsWith(TEMPORARY_LOT_PREFIX) ? words.lots.noNumber : `${lot.slice(0, 4)} ${lot.slice(4, 8)}`,
    name: (party: string | undefined, otherwise = words.somebody): string =>
      recipients.flatMap((group) => group.recipients).find(({ id }) => id === party)?.name ?? otherwise,
    member: (person: string): string =>
      [...members, ...departed].find(({ id }) => id === person)?.name ?? words.somebody,
    time: formatTime,
    /** Adds the day unless it is today. */
    timeOrMoment: (ms: number): string =>
      formatDay(ms) === formatDay(now) ? formatTime(ms) : `${formatDay(ms)}, ${formatTime(ms)}`,
    /** Formats a typed date and time. It is already local, so no time zone is applied. */
    moment: (when: string): string =>
      new Date(`${when}Z`).toLocaleString(locale, { timeZone: 'UTC', dateStyle: 'medium', timeStyle: 'short' }),
    /** Parses a typed amount. Returns undefined unless it is positive, and a whole number when counting pieces. */
    read(typed: string | undefined, as: Unit): Quantity | undefined {
      const plain = parseAmount(typed ?? '', locale, marksOfUnit(as));
      const fits = Number(plain) > 0 && (as !== 'H87' || Number.isInteger(Number(plain)));
      return plain !== undefined && fits ? { amount: plain, unit: as } : undefined;
    },
    noAmount(typed: string | undefined, as: Unit): string {
      const { foreign: mark } = splitAmount(typed ?? '', marksOfUnit(as));
      if (mark) return words.faults.foreignMark({ mark, own: formatUnit(as) });
      return as === 'H87' ? words.faults.pieces : words.faults.amount;
    },
  };
}
