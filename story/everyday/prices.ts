// What the town's material fetches. An offer has no price, so two keepers add it once the load is accepted.
import { KEEPERS } from '../cast.ts';
import type { Json, Script } from '../script.ts';

/** The market in each month, in percent of the usual price. */
const MARKETS = {
  plastics: [94, 96, 100, 103, 106, 108, 107, 104, 101, 98, 96, 95],
  metals: [97, 99, 102, 105, 103, 99, 96, 98, 101, 104, 106, 103],
  glass: [104, 104, 102, 100, 98, 95, 93, 95, 98, 100, 102, 104],
};

/** The usual price of a tonne in euros, and the market that moves it. */
const PRICES = {
  'bioplastic-pellets': [920, 'plastics'],
  'pet-flakes': [680, 'plastics'],
  'copper-scrap': [5400, 'metals'],
  'glass-cullet': [55, 'glass'],
} as const;

export type SoldMaterial = keyof typeof PRICES;

export const GIFT = { amount: '0', per: 'line' };

export function priceToday(s: Script, material: SoldMaterial): Json {
  const [usual, market] = PRICES[material];
  const percent = MARKETS[market][new Date(s.instant).getUTCMonth()] as number;
  return { amount: String(Math.round((usual * percent) / 100)), currency: 'EUR', per: 'TNE' };
}

/** The sale and its lot are names of the play file. */
export function addPrice(s: Script, sale: string, lot: string, price: Json): void {
  const [keeper, second] = KEEPERS;
  const corrections = `POST /sales/{${sale}}/corrections`;
  s.send(keeper, corrections, { lines: [{ lot: `{${lot}}`, price }] }, { save: { pricing: 'id' } });
  s.send(second, `${corrections}/{pricing}/confirmation`);
}
