// Whatever is entered late says in the record when it happened.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { keeps, openHall, type Hall } from '../../../../governance/council/hall.ts';
import { uploadTickets } from '../../../../support/ticket-file.ts';
import { kg } from '../../../../support/town-builders.ts';

let h: Hall;
let dealer = '';
beforeAll(async () => {
  h = await openHall();
  dealer = await h.party('external', 'Alder Metals');
});
afterAll(() => h.close());

interface Late {
  readonly lot: string;
  readonly material: string;
  readonly occurredAt: string;
}

const OWN = 'ownership-and-custody';
function takesIn(material: string, occurredAt?: string) {
  const load = { material, quantity: kg(20), owner: h.community, custodian: h.community, provenance: 'Quay' };
  return h.makes(h.kim, 'POST /intakes', { ...load, place: h.place, occurredAt });
}

const writesOff =
  (cause: string) =>
  ({ lot, occurredAt }: Late) =>
    h.does(h.kim, `POST /lots/${lot}/write-offs`, { cause, reason: 'It is gone.', occurredAt });

/** Each returns the id of what its history is about, unless that is the lot. */
const ACTS: Record<string, (late: Late) => Promise<unknown>> = {
  'a load': ({ material, occurredAt }) => takesIn(material, occurredAt),
  async 'a ticket'({ material, occurredAt }) {
    const lines = ['Ticket;Date;Source;Material;Net kg', `70;${occurredAt.slice(0, 10)};Mill Lane;Jars;420`];
    await uploadTickets(h.url, h.kim.token, `place=${h.place}&material=Jars=${material}`, lines);
    await h.passes({});
    const { rows } = await h.reads<{ rows: { key: string; amount: string }[] }>(h.kim, `/lots?material=${material}`);
    return rows.find(({ amount }) => amount === '420')?.key;
  },
  'a sale': ({ lot, occurredAt }) => {
    const lines = [{ lot, price: { amount: '2', currency: 'EUR', per: 'KGM' } }];
    return h.does(h.kim, 'POST /sales', { to: dealer, lines, occurredAt });
  },
  'a sale of a part': ({ lot, occurredAt }) =>
    h.does(h.kim, 'POST /sales', { to: dealer, lines: [{ lot, quantity: kg(5) }], occurredAt }),
  'a gift': ({ lot, occurredAt }) =>
    h.does(h.kim, `POST /lots/${lot}/handovers`, { to: dealer, passes: OWN, occurredAt }),
  async 'a return'({ lot, occurredAt }) {
    const before = new Date(Date.parse(occurredAt) - 86_400_000).toISOString();
    await h.does(h.kim, `POST /lots/${lot}/handovers`, { to: dealer, passes: OWN, occurredAt: before });
    return h.does(h.kim, `POST /lots/${lot}/handovers`, { to: h.community, passes: OWN, place: h.place, occurredAt });
  },
  'a handover': ({ lot, occurredAt }) =>
    h.does(h.kim, `POST /lots/${lot}/handovers`, { to: dealer, passes: 'custody', occurredAt }),
  'a write-off': writesOff('used'),
  'a theft': writesOff('taken'),
  async 'a run'({ lot, material, occurredAt }) {
    await h.does(h.kim, `PUT /facilities/${h.loom}`, { type: 'bioloom', state: 'in-use' });
    const outputs = [{ material, quantity: kg(20) }];
    return h.does(h.kim, 'POST /runs', { facility: h.loom, inputs: [{ lot }], outputs, occurredAt });
  },
  'a count': ({ lot, occurredAt }) =>
    h.does(h.kim, 'POST /counts', { place: h.place, lots: [{ lot, quantity: kg(20) }], occurredAt }),
  async 'a breach'({ lot, material, occurredAt }) {
    await h.carries('members', keeps('kept', material));
    const report = await h.makes(h.kim, 'POST /breaches', { to: dealer, lines: [{ lot }], occurredAt });
    return h.does(h.zara, `POST /breaches/${report}/confirmation`);
  },
  sabotage: ({ occurredAt }) =>
    h.makes(h.mara, 'POST /sabotage', { statement: 'The lock was cut.', facility: h.loom, occurredAt }),
  async 'a council’s vote'({ occurredAt }) {
    const [proposal, session] = [await h.admitted('council'), await h.metOnPaper(occurredAt.slice(0, 10))];
    await h.does(h.zara, `POST /proposals/${proposal}/council-vote`, h.marked(session, 'yes yes yes no no'));
    return proposal;
  },
};

test.each(Object.keys(ACTS))('%s that is entered late shows the day on which it happened', async (name) => {
  const material = await h.material(`Stuff ${Object.keys(ACTS).indexOf(name)}`);
  const lot = await (name === 'a run' ? h.lot(material, 20, { custodian: h.loom }) : takesIn(material));
  await h.passes({ days: 3 });
  const occurredAt = h.in({});
  await h.passes({ days: 6 });
  const done = await ACTS[name]!({ lot, material, occurredAt });
  const format = new Intl.DateTimeFormat('en-GB', { day: 'numeric', month: 'long', timeZone: 'Europe/Lisbon' });
  const happened = new RegExp(`(happened|table) on (\\w+,? )?${format.format(new Date(occurredAt))}`);
  for (const path of ['/record', `/record?about=${typeof done === 'string' ? done : lot}`])
    expect((await h.sees(h.rui, path)).replaceAll('\u00A0', ' ')).toMatch(happened);
});
