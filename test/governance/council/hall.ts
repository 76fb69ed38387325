// A town of nine with a council of five, over HTTP. Every vote opens at once and lasts a day.
import type { Clause } from '#community';
import type { Townsperson } from '../../support/person.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { openTownWithYard } from '../../support/town-builders.ts';

export type Hall = Awaited<ReturnType<typeof openHall>>;

export const EVERYTHING = ['resolutions', 'protocols', 'barriers'];
export const RESOLUTION = { kind: 'resolution' };
const PERIODS = { reading: { seconds: 0 }, voting: { days: 1 } };

export const handsOver = (decides: readonly string[]) => ({
  kind: 'change-rules',
  rules: { council: { decides, ...PERIODS } },
});

export const keeps = (protocol: string, material: string, more: object = {}) => ({
  kind: 'adopt-protocol',
  protocol,
  clauses: [{ kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [material], ...more }],
});

/** A clause of each kind that stands in an outsider's way. */
export const OBSTRUCTIONS = {
  allocation: { kind: 'allocation', shares: [{ to: 'repairs', share: { n: 1, d: 1 } }], days: 7 },
  'barrier-response': {
    kind: 'barrier-response',
    closes: { attempts: 1, within: { days: 30 }, lasting: { days: 30 } },
  },
  'certified-keeper': { kind: 'certified-keeper', roles: ['keeper'] },
  dwell: { kind: 'dwell', longest: { hours: 1 } },
  ration: { kind: 'ration', quantity: { amount: '1', unit: 'KGM' }, window: { days: 1 } },
  reporting: { kind: 'reporting', report: 'Stock', every: { days: 1 }, closes: true },
  'two-person': { kind: 'two-person', second: 'steward' },
  untouchable: { kind: 'untouchable', parties: 'all-external', exceptions: [] },
} satisfies Record<Clause['kind'], object>;

export async function openHall(rules: object = {}, argv: readonly string[] = []) {
  const council = { decides: EVERYTHING, ...PERIODS };
  const town = await openTownWithYard({ argv, rules: { ...PERIODS, token: { days: 365 }, council, ...rules } });
  const { zara, oren, iva, kim, lee, mara, does, makes } = town;
  const [noor, paz, rui] = [await town.member('Noor'), await town.member('Paz'), await town.member('Rui')];
  const members = [zara, oren, iva, noor, paz, kim, lee, mara, rui];

  async function text(decidedBy: string, measure: object) {
    const { charterRevision: writtenAgainst } = await town.reads(zara, '/community');
    return { title: 'As told', prose: 'As told.', measure, writtenAgainst, decidedBy };
  }

  /** Mara proposes, and Zara admits. */
  async function admitted(decidedBy: string, measure: object = RESOLUTION) {
    const proposal = await makes(mara, 'POST /proposals', await text(decidedBy, measure));
    await does(mara, `POST /proposals/${proposal}/submission`);
    await does(zara, `POST /proposals/${proposal}/admission`);
    return proposal;
  }

  async function opens(proposal: string) {
    await does(zara, `POST /proposals/${proposal}/freeze`);
    await town.passes({});
    return proposal;
  }

  const voting = async (...what: Parameters<typeof admitted>) => opens(await admitted(...what));

  async function votes(proposal: string, voters: readonly Townsperson[], choice = 'yes') {
    for (const voter of voters) await does(voter, `PUT /proposals/${proposal}/ballot`, { choice });
  }

  /** Everybody who can says yes, and the vote ends. */
  async function carries(decidedBy: string, measure: object = RESOLUTION) {
    const proposal = await voting(decidedBy, measure);
    await votes(proposal, decidedBy === 'council' ? [zara, oren, iva] : members);
    await town.passes({ days: 1 });
    return proposal;
  }

  const councillors = [zara, oren, iva, noor, paz];

  /** Enters a council's meeting that was held on paper yesterday. */
  const metOnPaper = (heldOn = town.in({ days: -1 }).slice(0, 10)) =>
    makes(zara, 'POST /sessions/past', { title: 'Council', heldOn, council: true });

  /** The body of a record. The marks are those of Zara, Oren, Iva, Noor and Paz. */
  const marked = (session: string, marks: string) => ({
    session,
    textRevision: 1,
    votes: marks.split(' ').map((vote, n) => ({ person: councillors[n]?.id, vote })),
  });

  const resigns = (one: Townsperson) => does(one, 'POST /roles/steward/resignation');

  /** The text of a page, for a member or a visitor. */
  async function sees(reader: Townsperson | undefined, path: string) {
    await town.passes({});
    const browser = reader ? await browserOf(town.service, reader.id) : new Browser(town.url);
    const { status, text } = await browser.open(path);
    if (status !== 200) throw new Error(`${path} answered ${status}: ${text}`);
    return text.replaceAll(/[\u2066-\u2069]/g, '');
  }

  const shown = (proposal: string) => town.reads(zara, `/proposals/${proposal}`);

  for (const { id } of [noor, paz]) await carries('members', { kind: 'grant-role', person: id, role: 'steward' });
  await town.passes({ days: 3 });
  const steps = { text, admitted, opens, voting, votes, carries, shown, metOnPaper, marked, resigns, sees };
  return Object.assign(town, { noor, paz, rui, members, councillors, ...steps });
}
