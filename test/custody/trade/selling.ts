// What the tests of sales share.
import { lotFold, lotStream } from '#custody';
import { checkCustody } from '#custody/ledger';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { kg, type TownWithYard } from '../../support/town-builders.ts';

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

/** Kim asks for it, and Lee confirms. */
export async function cancel(town: TownWithYard, sale: string) {
  const id = await town.makes(town.kim, `POST ${sale}/cancellation`, { reason: 'Wrong buyer' });
  await town.does(town.lee, `POST ${sale}/corrections/${id}/confirmation`);
}

/** Kim corrects the lot's intake, and Lee confirms if that is needed. */
export async function correctIntake(town: TownWithYard, lot: string, amount: number) {
  const id = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { quantity: kg(amount) });
  const { state } = await town.reads(town.lee, `/corrections/${id}`);
  if (state === 'waiting') await town.does(town.lee, `POST /corrections/${id}/confirmation`);
}

/** What the audit of the whole log finds wrong with the books, if anything. */
export function faultInBooks({ service: { service } }: TownWithYard) {
  const events = service.stores.log.readAll(0, 100_000).flatMap((event) => toRecordedEvent(catalogue, event) ?? []);
  return checkCustody(events, (lot) => service.executor.folds.load(lotFold, lotStream(lot)).state).fault;
}

/** The hidden fields of the page's first form with this action. */
export const hiddenFields = (html: string, action: string) =>
  Object.fromEntries(
    Array.from(
      new RegExp(`action="${action}".*?</form>`, 's')
        .exec(html)![0]
        .matchAll(/type="hidden" name="([^"]+)"(?: value="([^"]*)")?/g),
      ([, name, value = '']) => [name!, value],
    ),
  );
