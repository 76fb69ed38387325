// A town with a dealer who has no account, and the ways to ask it who held a lot.
import type { Span } from '#custody';
import { openDisputingTown } from '../../history/case-files/disputed-sales.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { kg } from '../../support/town-builders.ts';

export type NamedSpan = Span & { names: { custodian?: string; owner?: string } };
export type DealingTown = Awaited<ReturnType<typeof openDealingTown>>;

export const keepsAtHome = (material: string) => [
  { kind: 'untouchable', id: 'kept', materials: [material], parties: 'all-external' },
];

export async function openDealingTown(argv: string[] = []) {
  const town = await openDisputingTown({ reading: { seconds: 0 }, voting: { hours: 1 } }, argv);
  const { kim, lee, mara, makes, does, reads } = town;
  const dealer = await town.party('external', 'Dealer');
  const terms = (lot: string, amount: number, occurredAt?: string) => ({
    to: dealer,
    occurredAt,
    lines: [{ lot, quantity: kg(amount) }],
  });
  const findNewestSoldLot = async () =>
    (await reads<{ rows: { key: string; since: number }[] }>(mara, `/lots?owner=${dealer}&limit=500`)).rows.toSorted(
      (a, b) => b.since - a.since,
    )[0]!.key;

  async function decide(title: string, measure: object) {
    const proposal = await town.callsVote({ title, measure });
    for (const voter of [...town.founders, kim, lee, mara])
      await does(voter, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
    await town.passes({ hours: 1 });
  }

  return Object.assign(town, {
    dealer,
    decide,
    takeIn(amount: number, more: object = {}, keeper = kim) {
      const { glass: material, community, place } = town;
      const load = { material, quantity: kg(amount), provenance: 'Quay', owner: community, custodian: community };
      return makes(keeper, 'POST /intakes', { ...load, place, confirmed: true, ...more });
    },
    /** Kim corrects an entry or strikes it out, and Lee confirms that if somebody must. */
    async correct(lot: string, terms: object = {}) {
      const correction = await makes(kim, `POST /lots/${lot}/corrections`, { reason: 'A slip', ...terms });
      const { state } = await reads<{ state: string }>(kim, `/corrections/${correction}`);
      if (state === 'waiting') await does(lee, `POST /corrections/${correction}/confirmation`);
    },
    async sell(...sold: Parameters<typeof terms>) {
      const sale = await makes(kim, 'POST /sales', terms(...sold));
      return { sale, part: await findNewestSoldLot() };
    },
    /** Kim reports a sale that is forbidden by now, and Zara confirms it. */
    async report(...sold: Parameters<typeof terms>) {
      const breach = await makes(kim, 'POST /breaches', { ...terms(...sold), explanation: 'The slip was mislaid.' });
      await does(town.zara, `POST /breaches/${breach}/confirmation`);
      return findNewestSoldLot();
    },
    async cancel(sale: string) {
      const correction = await makes(kim, `POST /sales/${sale}/cancellation`, { reason: 'A slip' });
      await does(lee, `POST /sales/${sale}/corrections/${correction}/confirmation`);
    },
    adopts: (protocol: string, clauses: readonly object[]) =>
      decide(protocol, { kind: 'adopt-protocol', protocol, clauses }),
    async repeals(protocol: string) {
      await town.passes({ days: 3 });
      await decide('Let it go', { kind: 'repeal-protocol', protocol });
    },
    chainOf: async (lot: string, query = '') =>
      (await reads<{ rows: NamedSpan[] }>(mara, `/lots/${lot}/custody${query}`)).rows,
    async textOf(path: string, who = mara) {
      await town.passes({});
      const { text } = await (await browserOf(town.service, who.id)).open(path);
      return text.replaceAll(/\p{Cf}/gu, '').replaceAll(/\s/g, ' ');
    },
  });
}
