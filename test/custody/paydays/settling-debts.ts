// Settles the debts that a preview shows, each in the next way, and keeps its own notes of them.
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import type { TownWithYard } from '../../support/town-builders.ts';

const WAYS = ['paid-back', 'let-go', 'set-against', 'withdrawn'] as const;

/** What a settlement adds to a member's pay, in cents. */
export interface Credit {
  readonly way: (typeof WAYS)[number];
  readonly member: string;
  readonly currency: string;
  readonly cents: number;
}

const toCents = (amount = '0') => Math.round(Number(amount) * 100);
const toStated = ({ member, currency, cents }: Omit<Credit, 'way'>) => ({
  member,
  currency,
  amount: (cents / 100).toFixed(2),
});

/** @param turn How many debts were settled before. */
export async function settleDebts(town: TownWithYard, { statements }: NextPayday, turn: number): Promise<Credit[][]> {
  const accounts = statements.flatMap(({ member, pay }) =>
    pay.map(({ currency, carried, corrections = [], paid }) => {
      const debt = corrections.reduce((rest, { amount }) => rest - toCents(amount), toCents(carried));
      return { member, currency, debt, gets: toCents(paid) };
    }),
  );
  const settled: Credit[][] = [];
  for (const own of accounts.filter(({ debt }) => debt > 0)) {
    const way = WAYS[(turn + settled.length) % WAYS.length]!;
    const credit = { way, member: own.member, currency: own.currency, cents: Math.ceil(own.debt / 2) };
    let against: Credit | undefined;
    if (way === 'set-against') {
      const other = accounts.find((one) => one !== own && one.gets >= 2);
      if (!other) continue;
      credit.cents = Math.min(credit.cents, Math.floor(other.gets / 2));
      const cents = other.currency === own.currency ? credit.cents : credit.cents * 2;
      against = { way, member: other.member, currency: other.currency, cents };
      other.gets -= cents;
    }
    const terms = { way: way === 'withdrawn' ? 'let-go' : way, against: against && toStated(against) };
    const id = await town.makes(town.kim, 'POST /debt-settlements', {
      ...toStated(credit),
      ...terms,
      reason: 'Agreed',
    });
    const second = [own.member, against?.member].includes(town.lee.id) ? town.zara : town.lee;
    await town.does(second, `POST /debt-settlements/${id}/confirmation`);
    if (way === 'withdrawn') await town.does(town.kim, `POST /debt-settlements/${id}/withdrawal`);
    const taken = against ? [{ ...against, cents: -against.cents }] : [];
    settled.push([{ ...credit, cents: way === 'withdrawn' ? 0 : credit.cents }, ...taken]);
  }
  return settled;
}
