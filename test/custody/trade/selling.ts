// What the tests of sales share.
import type { TownWithYard } from '../../support/town-builders.ts';

export const brl = (amount: string, per = 'KGM') => ({ amount, currency: 'BRL', per });
export const OWN = 'ownership-and-custody';

/** Returns the sale's path. */
export const sell = async (town: TownWithYard, to: string, ...lines: object[]) =>
  `/sales/${await town.makes(town.kim, 'POST /sales', { to, lines })}`;

/** Kim enters it, and Lee confirms. */
export async function correct(town: TownWithYard, sale: string, ...lines: object[]) {
  const id = await town.makes(town.kim, `POST ${sale}/corrections`, { lines });
  await town.does(town.lee, `POST ${sale}/corrections/${id}/confirmation`);
}

/** The form fields of one ticked line. */
export const lineFields = (lot: string, fields: Record<string, string> = {}) =>
  Object.fromEntries(
    Object.entries({ chosen: 'on', per: 'KGM', ...fields }).map(([name, value]) => [`lines.${lot}.${name}`, value]),
  );
