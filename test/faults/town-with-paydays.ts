// Opens `paydays-of-2.0.json.br`, a town in which 2.0.0 recorded five paydays. Never write that file again.
//
// Opening  Mara's paper has been paid. Noor's 50 kg of paper wait.
// First    Mara, Noor and Pia bring 100 kg of cans each, on one day. `cans1` and `cans2` sell 10 kg for 10 and for 20.
//          Noor's paper fetches 100. The costs are a tenth.
// Second   Mara brings 60 kg of glass and Noor 40. 10 kg break, a count misses 5, and 50 fetch 50. `cans3` and `cans4`
//          sell 10 kg for 10 and for 100. Pia's 10 kg of copper fetch 200.
// Third    Mara's 30 kg of cardboard and Noor's 10 share 100 by weight. 3 kg of cans are lost. The copper comes back, so
//          Pia owes 200.
// Fourth   Two sortings are dated before their loads, so 2.0 gave the products to the community. Mara's made 80 kg of
//          bottles, which fetch 240, and Noor's 50 kg of `steel`, which are unsold. Cardboard fetches 30, and `cans5`
//          sells 10 kg for 10. Pia's 40 kg of paper are sold `unpriced`. Noor's 10 kg of `brass` fetch 500, and a
//          `correction` to 50 waits. The costs are a tenth.
// Since    Mara's 20 kg of paper fetch 40, 30 kg of cans fetch 30, and the other 35 kg of glass 70. Pia brings 25 kg of
//          glass.
//
// Of equal shares, 2.0 gave the first spare cent to Mara, and the second to Noor.
import { randomUUID } from 'node:crypto';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import { instantOf, msOf, SimulatedClock } from '#kernel';
import { done, headOf } from '../support/requests.ts';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { readSample, unpack } from './stored-towns.ts';

export type Payday = NextPayday & { readonly key: string };
type Keeper = 'kim' | 'lee';
type SaleName = `cans${1 | 2 | 3 | 4 | 5}` | 'bottles' | 'brass' | 'unpriced';

interface Sample {
  readonly files: Record<string, string>;
  readonly people: Record<Keeper | 'mara' | 'noor' | 'pia', string>;
  readonly dealer: string;
  readonly sales: Record<SaleName, { readonly path: string; readonly lot: string }>;
  /** Lots in stock. */
  readonly unsold: Record<'steel', string>;
  readonly correction: string;
  /** As the API of 2.0 gave them, oldest first. */
  readonly paydays: readonly Payday[];
}

export const sample = readSample<Sample>('paydays-of-2.0.json.br')[0]!;

const NOW = msOf('2147-04-02T09:00:00.000Z');
const TOMORROW = instantOf(NOW + 86_400_000);

export type UpgradedTown = Awaited<ReturnType<typeof openUpgradedTown>>;

export async function openUpgradedTown() {
  const place = temporaryDirectory();
  unpack(sample.files, place.path);
  const start = () => startTestService({ data: place.path, clock: new SimulatedClock(NOW) });
  let here = await start();
  const standing = sample.paydays.map(({ key }) => key);

  async function send(keeper: Keeper, method: string, path: string, body?: object) {
    const { token } = await here.service.issuer!.mint(sample.people[keeper], randomUUID(), TOMORROW);
    return (await done(here.url, method, path, { token, body })).body;
  }
  const post = async (path: string, body?: object, keeper: Keeper = 'kim') =>
    (await send(keeper, 'POST', path, body))['id'] as string;
  const read = async (path: string) =>
    (await send('kim', 'GET', `/paydays/${path}?waitFor=${await headOf(here.url)}`)) as unknown as Payday;
  const confirm = (sale: SaleName, id: string) =>
    post(`${sample.sales[sale].path}/corrections/${id}/confirmation`, {}, 'lee');
  const perKilogram = (amount: string) => ({ amount, currency: 'BRL', per: 'KGM' });

  return {
    confirm,
    preview: () => read('next'),
    /** Those that stand, oldest first. */
    readPaydays: () => Promise.all(standing.map(read)),
    async pay(): Promise<Payday> {
      const id = await post('/paydays', { until: await headOf(here.url), method: 'sold' });
      standing.push(id);
      return read(id);
    },
    strikeOut: () => post(`/paydays/${standing.pop()}/cancellation`),
    sell: (lot: string, price: string) =>
      post('/sales', { to: sample.dealer, lines: [{ lot, price: perKilogram(price) }] }),
    async reprice(sale: SaleName, price: string): Promise<void> {
      const { path, lot } = sample.sales[sale];
      await confirm(sale, await post(`${path}/corrections`, { lines: [{ lot, price: perKilogram(price) }] }));
    },
    async cancel(sale: SaleName): Promise<void> {
      await confirm(sale, await post(`${sample.sales[sale].path}/cancellation`, { reason: 'Wrong buyer' }));
    },
    async restart(): Promise<void> {
      await here.close();
      here = await start();
    },
    close: () => here.close().finally(() => place.remove()),
  };
}
