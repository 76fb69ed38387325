// Builders of a `TestTown` that has its own service and a simulated clock.
import { randomUUID } from 'node:crypto';
import { SimulatedService, type SimulatedOptions } from './simulated-service.ts';
import { TestTown } from './town.ts';

export interface TownOptions extends SimulatedOptions {
  /** Overrides for the charter's default rules. */
  readonly rules?: object;
  readonly timeZone?: string;
}

export const kg = (amount: number | string) => ({ amount: String(amount), unit: 'KGM' as const });

export async function foundTown(
  simulated: SimulatedService,
  rules: object,
  names?: readonly string[],
  timeZone?: string,
): Promise<TestTown> {
  const { url, token = '' } = await simulated.founder();
  return TestTown.found({ url, simulated, founderToken: () => Promise.resolve(token) }, rules, names, timeZone);
}

/** Only the three founders. Close votes have no contest period, because the founders often decide alone. */
export async function openTown({ rules = {}, timeZone, ...options }: TownOptions = {}): Promise<TestTown> {
  return foundTown(await SimulatedService.open(options), { contest: { close: {} }, ...rules }, undefined, timeZone);
}

export type TownWithYard = Awaited<ReturnType<typeof openTownWithYard>>;

/** Adds the keepers Kim and Lee, the member Mara, a place, the facility Loom, and Rana of the outside party Meridian. */
export async function openTownWithYard(options: TownOptions = {}) {
  const argv = ['--private-neighbours', '127.0.0.1', ...(options.argv ?? [])];
  const rules = { holds: true, publicity: { totals: true, names: true, pictures: true }, ...options.rules };
  const town = await openTown({ ...options, argv, rules });
  const { zara, community, makes } = town;
  const kim = await town.member('Kim', ['keeper']);
  const lee = await town.member('Lee', ['keeper']);
  const mara = await town.member('Mara');
  const meridian = await town.party('external', 'Meridian');
  const loom = await town.party('facility', 'Loom');
  const rana = await town.representative(meridian, 'Rana');
  // Kim acts for the facility, too.
  const { body: seat } = await zara.posts(`/parties/${loom}/invitations`, {
    scope: ['requests', 'transfers'],
    until: town.in({ days: 300 }),
  });
  await kim.accepts(seat.invitation, seat.code, 'Kim');

  return Object.assign(town, {
    kim,
    lee,
    mara,
    meridian,
    rana,
    loom,
    place: await makes(kim, 'POST /places', { name: 'East yard', party: community }),

    /** Adds a material that no other test uses, and returns its code. */
    async material(name = 'Glass'): Promise<string> {
      const material = `m-${randomUUID().slice(0, 8)}`;
      await town.does(kim, 'POST /materials', { material, name, productClass: 'reclaimed' });
      return material;
    },

    /** Kim registers a lot of the community's, in kilograms. */
    lot: (material: string, amount: number | string, more: object = {}) =>
      makes(kim, 'POST /lots', {
        material,
        quantity: kg(amount),
        method: 'weighed',
        owner: community,
        custodian: community,
        location: 'East yard',
        provenance: 'Door to door',
        model: 'segregated',
        ...more,
      }),
  });
}
