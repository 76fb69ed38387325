// Random decisions of the council and the members, whose votes overlap, while stewards and the setting change. The
// council votes by ballot or at its table, where records are sometimes disowned.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { THOROUGH } from '../../support/thorough.ts';
import { kg } from '../../support/town-builders.ts';
import { EVERYTHING, handsOver, keeps, OBSTRUCTIONS, openHall, RESOLUTION, type Hall } from './hall.ts';
import { evening, FORGERIES, playEvenings } from './who-sat.ts';

const CODES = ['a', 'b', 'c'];
const KINDS = [
  'ban',
  'mandate',
  'open',
  'open',
  'obstruct',
  'obstruct',
  'kilos',
  'pieces',
  'repeal',
  'raise',
  'lift',
  'resolve',
  'end',
  'replace',
] as const;

const step = fc.record({
  kind: fc.oneof(
    { weight: 5, arbitrary: fc.constantFrom(...KINDS) },
    { weight: 1, arbitrary: fc.constantFrom('seat' as const, 'setting' as const) },
  ),
  decidedBy: fc.constantFrom('council', 'council', 'members'),
  code: fc.constantFrom(...CODES),
  /** How the council votes. */
  how: fc.constantFrom('ballot', 'table', 'table', 'disowned'),
  /** Whether a councillor resigns while the vote is open. */
  loses: fc.constantFrom(false, false, false, false, false, false, false, true),
  /** Picks among codes, earlier decisions or people. */
  n: fc.nat(11),
  decides: fc.oneof(fc.constant(EVERYTHING), fc.subarray(EVERYTHING)),
  /** Votes last a day, so the shorter waits leave them running. */
  hours: fc.constantFrom(1, 12, 25, 73),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

interface Called extends Step {
  readonly id: string;
  /** The code or decision that it names. */
  readonly target: string;
}

/** What the members decided, remembered without the service's help. */
class MembersRules {
  readonly protocols = new Map<string, Called>();
  readonly barriers = new Set<string>();
  readonly resolutions = new Set<string>();

  apply(vote: Called): void {
    const { kind, id, code, target } = vote;
    if (['ban', 'mandate', 'open', 'kilos', 'pieces'].includes(kind)) this.protocols.set(code, vote);
    if (kind === 'repeal') this.protocols.delete(code);
    if (kind === 'raise') this.barriers.add(id);
    if (kind === 'lift') this.barriers.delete(target);
    if (kind === 'end' || kind === 'replace') this.resolutions.delete(target);
    if (kind === 'resolve' || kind === 'replace') this.resolutions.add(id);
  }

  has = (wanted: string) => [...this.protocols.values()].some(({ kind }) => kind === wanted);

  forbidsSale = () =>
    this.barriers.size > 0 ||
    this.has('ban') ||
    [...this.protocols.values()].some(({ kind, target }) => kind === 'mandate' && !this.protocols.has(target));

  allowsSale = () => !this.forbidsSale() && (this.has('open') || this.has('mandate'));

  /** A ration in kilograms refuses a lot that is counted in pieces, unless another ration counts pieces. */
  forbidsPieces = () => this.has('kilos') && !this.has('pieces');
}

const obstructionOf = (n: number) => Object.values(OBSTRUCTIONS)[n % Object.keys(OBSTRUCTIONS).length]!;

function measureOf(h: Hall, material: string, { kind, code, decides, n }: Step, target: string): object {
  const rations = (quantity: object) => ({
    kind: 'adopt-protocol',
    protocol: code,
    clauses: [{ kind: 'ration', id: 'each', materials: [material], quantity, window: { days: 1 } }],
  });
  const scope = { materials: [material], parties: 'all-external', exceptions: [] };
  return {
    ban: keeps(code, material),
    mandate: keeps(code, material, { mandates: [{ party: h.meridian, protocol: target }] }),
    open: keeps(code, material, { exceptions: [h.meridian] }),
    obstruct: {
      kind: 'adopt-protocol',
      protocol: code,
      clauses: [{ ...obstructionOf(n), id: 'one', materials: [material] }],
    },
    kilos: rations(kg(1000)),
    pieces: rations({ amount: '1000', unit: 'H87' }),
    repeal: { kind: 'repeal-protocol', protocol: code },
    raise: { kind: 'raise-barrier', scope, transit: 'return', reasons: 'So.', until: h.in({ days: 80 }) },
    lift: { kind: 'lift-barrier', barrier: target },
    resolve: RESOLUTION,
    end: { ...RESOLUTION, ends: target },
    replace: { ...RESOLUTION, replaces: target },
    seat: { kind: decides.length % 2 ? 'grant-role' : 'recall-role', person: target, role: 'steward' },
    setting: handsOver(decides),
  }[kind];
}

function targetOf(h: Hall, { kind, code, n }: Step, called: readonly Called[]): string {
  const pick = (ids: readonly string[]) => ids[n % ids.length] ?? h.community;
  const earlier = (...kinds: string[]) => pick(called.filter((one) => kinds.includes(one.kind)).map(({ id }) => id));
  if (kind === 'seat') return pick([h.oren.id, h.iva.id, h.noor.id, h.paz.id, h.rui.id]);
  if (kind === 'lift') return earlier('raise');
  return kind === 'mandate' ? pick(CODES.filter((other) => other !== code)) : earlier('resolve', 'replace');
}

/** Everybody who is in office is recorded as saying yes, and all but Zara confirm or disown that. */
async function triesAtTable(h: Hall, id: string, { how }: Step, seen: Set<string>): Promise<string | undefined> {
  const entered = await h.tries(h.zara, 'POST /sessions/past', {
    title: 'Council',
    heldOn: h.in({ days: -1 }).slice(0, 10),

    council: true,
  });
  if (entered.status >= 400) return undefined;
  const at = `/proposals/${id}/council-vote`;
  const records = (people: readonly string[]) =>
    h.tries(h.zara, `POST ${at}`, {
      session: entered.body['id'],
      textRevision: 1,
      votes: people.map((person) => ({ person, vote: 'yes' })),
    });
  const councillors = await listStewards(h);
  const { status, body } = await records(councillors.map((one) => one.id));
  if (status >= 400) return void seen.add(String(body['name']));
  const others = councillors.filter((one) => one !== h.zara);
  const answer = how === 'table' ? 'confirmation' : 'disowning';
  for (const one of others) await h.tries(one, `POST ${at}/${answer}`, { record: body['id'] });
  if (how === 'table') return id;
  expect(await h.shown(id)).toMatchObject({ state: 'deliberation' });
  return void seen.add('disowned');
}

async function listStewards(h: Hall) {
  const roles = await Promise.all(h.members.map((one) => h.reads<{ roles: string[] }>(one, '/my-page')));
  return h.members.filter((_, n) => roles[n]?.roles.includes('steward'));
}

/** Takes a proposal as far as the service lets it, and everybody who has a vote says yes. */
async function triesToCall(h: Hall, one: Step, measure: object, seen: Set<string>): Promise<string | undefined> {
  const drafted = await h.tries(h.mara, 'POST /proposals', await h.text(one.decidedBy, measure));
  expect([200, 201, 409, 422]).toContain(drafted.status);
  if (drafted.status >= 400) return void seen.add(String(drafted.body['name']));
  const id = drafted.body['id'] as string;
  await h.does(h.mara, `POST /proposals/${id}/submission`);
  await h.does(h.zara, `POST /proposals/${id}/admission`);
  if (one.decidedBy === 'council' && one.how !== 'ballot') return triesAtTable(h, id, one, seen);
  if ((await h.tries(h.zara, `POST /proposals/${id}/freeze`)).status >= 400) return undefined;
  await h.passes({});
  const stewards = one.decidedBy === 'council' && one.loses ? await listStewards(h) : [];
  const leaver = stewards.length > 3 ? stewards.at(-1) : undefined;
  if (leaver) {
    await h.resigns(leaver);
    await h.refuses('NoLongerCouncillor', leaver, `PUT /proposals/${id}/ballot`, { choice: 'yes' });
    seen.add('resigned');
  }
  for (const voter of h.members) await h.tries(voter, `PUT /proposals/${id}/ballot`, { choice: 'yes' });
  return id;
}

async function checkMembersRules(h: Hall, material: string, rules: MembersRules, seen: Set<string>): Promise<void> {
  const keysOf = async (path: string) =>
    (await h.reads<{ rows: { key: string }[] }>(h.zara, path)).rows.map(({ key }) => key);
  for (const [code, { id }] of rules.protocols)
    expect(await h.reads(h.zara, `/protocols/${code}`)).toMatchObject({ proposal: id });
  expect(await keysOf('/barriers?state=raised')).toEqual(expect.arrayContaining([...rules.barriers]));
  expect(await keysOf('/resolutions?state=in-force')).toEqual(expect.arrayContaining([...rules.resolutions]));
  for (const [what, isForbidden, to] of [
    ['sale', rules.forbidsSale(), h.meridian],
    ['pieces', rules.forbidsPieces(), h.rui.id],
  ] as const) {
    const lot = await h.lot(material, 1, { quantity: { amount: '1', unit: 'H87' }, method: 'counted' });
    const { status } = await h.tries(h.kim, `POST /lots/${lot}/offers`, { to, passes: 'ownership-and-custody' });
    if (isForbidden) expect([what, status]).toEqual([what, 422]);
    seen.add(`${what} ${isForbidden ? 'forbidden' : status < 300 ? 'allowed' : 'refused'}`);
  }
}

/** Only a barrier of the council, or a ration of the members, may still stop a sale that the members allow. */
async function checkAllowance(h: Hall, material: string, rules: MembersRules, seen: Set<string>): Promise<void> {
  const { rows: barriers } = await h.reads<{ rows: object[] }>(h.zara, '/barriers?state=raised');
  if (!rules.allowsSale() || barriers.length > 0 || (rules.has('pieces') && !rules.has('kilos'))) return;
  const lot = await h.lot(material, 2);
  const offer = await h.makes(h.kim, `POST /lots/${lot}/offers`, { to: h.meridian, passes: 'ownership-and-custody' });
  await h.does(h.rana, `POST /lots/${lot}/offers/${offer}/acceptance`, {});
  const { rows } = await h.reads<{ rows: { decidedBy: string; clauses: { kind: string }[] }[] }>(h.zara, '/protocols');
  for (const { decidedBy, clauses } of rows) if (decidedBy === 'council') seen.add(`past ${clauses[0]?.kind}`);
}

async function play(steps: readonly Step[], seen: Set<string>): Promise<void> {
  const h = await openHall();
  try {
    const material = await h.material();
    const rules = new MembersRules();
    const called: Called[] = [];
    const enacted = new Set<string>();
    for (const drawn of steps) {
      const one: Step = drawn.kind === 'obstruct' ? { ...drawn, decidedBy: 'council' } : drawn;
      const target = targetOf(h, one, called);
      const id = await triesToCall(h, one, measureOf(h, material, one, target), seen);
      if (id) called.push({ ...one, id, target });
      await h.passes({ hours: one.hours });
      // The members' votes all last as long, so they are enacted in the order in which they were called.
      for (const vote of called.filter(({ id }) => !enacted.has(id))) {
        if ((await h.shown(vote.id))['state'] !== 'enacted') continue;
        enacted.add(vote.id);
        const isRecall = vote.kind === 'seat' && vote.decides.length % 2 === 0;
        seen.add(`${vote.decidedBy} ${isRecall ? 'recall' : vote.kind}`);
        if (vote.decidedBy === 'council') seen.add(`by ${vote.how}`);
        if (vote.decidedBy === 'members') rules.apply(vote);
      }
      await checkMembersRules(h, material, rules, seen);
      await checkAllowance(h, material, rules, seen);
    }
  } finally {
    await h.close();
  }
}

const does = (decidedBy: 'council' | 'members', kind: Step['kind'], code: string): Step => ({
  decidedBy,
  kind,
  code,
  n: 0,
  how: 'ballot',
  loses: false,
  decides: EVERYTHING,
  hours: 25,
});
/** The council enacts the code that a mandate names, adds a ration in another unit, and tries a repeal. */
const EVASIONS = [
  does('council', 'ban', 'c'),
  does('council', 'repeal', 'c'),
  does('members', 'mandate', 'a'),
  does('council', 'pieces', 'b'),
  does('members', 'kilos', 'c'),
  does('council', 'repeal', 'a'),
  { ...does('members', 'seat', 'a'), n: 4 },
  { ...does('members', 'seat', 'a'), n: 3, decides: [] },
  { ...does('members', 'setting', 'a'), decides: ['barriers'] },
  does('council', 'repeal', 'b'),
];

/** The council bans the dealer, the members allow him, and the council tries each other kind of clause. */
const OBSTRUCTING: Step[] = [
  { ...does('council', 'ban', 'b'), how: 'table', hours: 73 },
  does('members', 'open', 'a'),
  ...Object.keys(OBSTRUCTIONS).map((_, n) => ({ ...does('council', 'obstruct', 'b'), n })),
  { ...does('council', 'repeal', 'b'), how: 'disowned' },
  { ...does('council', 'resolve', 'b'), loses: true },
];

test('what the members forbid stays forbidden, what they allow stays allowed, and only they end either', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(fc.array(step, { minLength: 30, maxLength: 30 }), (steps) => play(steps, seen)),
    { numRuns: THOROUGH ? 8 : 3, examples: [[EVASIONS], [OBSTRUCTING]], endOnFailure: true },
  );
  const sales = ['sale forbidden', 'sale allowed', 'sale refused', 'pieces forbidden', 'pieces allowed'];
  const decisions = ['members seat', 'members recall', 'members setting', 'council repeal', 'council ban'];
  expect([...seen]).toEqual(expect.arrayContaining([...sales, ...decisions, 'MembersComeFirst', 'NotForCouncil']));
  const yielded = Object.keys(OBSTRUCTIONS).map((kind) => `past ${kind}`);
  expect([...seen]).toEqual(expect.arrayContaining([...yielded, 'by table', 'by ballot', 'disowned', 'resigned']));
}, 400_000);

test('a record counts only with a majority’s own confirmations, and one steward alone adds no voter', async () => {
  const seen = new Set<string>();
  await fc.assert(
    fc.property(fc.array(evening, { minLength: 12, maxLength: 12 }), (evenings) => playEvenings(evenings, seen)),
    { numRuns: THOROUGH ? 8 : 3, examples: [[FORGERIES]], endOnFailure: true },
  );
  const refused = ['CouncilHasChanged', 'NoPowersThen', 'two were too few', 'vouching NotForCouncil'];
  expect([...seen]).toEqual(
    expect.arrayContaining([...refused, 'vouching MembersOnly', 'enacted', 'a leaver vouched']),
  );
}, 400_000);
