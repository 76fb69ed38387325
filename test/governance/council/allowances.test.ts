// What the members expressly allow, no protocol of the council refuses.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { clauseKey, evaluateClauses, type Binding, type Clause, type Movement } from '#community';
import { NOON } from '../../support/given.ts';
import { kg } from '../../support/town-builders.ts';
import { keeps, OBSTRUCTIONS, openHall, RESOLUTION, type Hall } from './hall.ts';

const DEALER = 'dealer';
const protocolOf = (
  protocol: string,
  clause: { kind: string; [term: string]: unknown },
  materials: string[],
  council = false,
): Binding => ({
  protocol,
  title: protocol,
  clauses: [{ id: 'one', materials, ...clause } as Clause],
  council,
});

/** A sale to the dealer that every one of the obstructions refuses. */
const SALE: Movement = {
  act: 'acceptance',
  material: 'copper',
  party: DEALER,
  external: true,
  gets: 'ownership-and-custody',
  roles: [],
  seconded: [],
  attempts: [NOON],
  mass: kg(10),
  takings: { [DEALER]: [] },
  overdue: [clauseKey('council', 'one')],
  allotted: { to: DEALER, of: { [clauseKey('council', 'one')]: { yielded: kg(10), taken: kg(0) } } },
  rationed: { quantity: kg(10), earlier: [] },
  at: NOON,
};

const ban = { kind: 'untouchable', parties: 'all-external', exceptions: [] };
const ALLOWANCES = [
  { ...ban, exceptions: [DEALER] },
  { ...ban, mandates: [{ party: DEALER, protocol: 'members' }] },
  { ...ban, quotas: [{ party: DEALER, quantity: kg(100), window: { days: 365 } }] },
  { kind: 'allocation', shares: [{ to: DEALER, share: { n: 1, d: 1 } }], days: 7 },
];
const TO_ANOTHER = { ...SALE, party: 'another', takings: {}, allotted: { ...SALE.allotted!, to: 'another' } };

describe('a council’s clause', () => {
  test.each(Object.entries(OBSTRUCTIONS))('of the kind %s yields to whatever the members allow', async (_, clause) => {
    const ours = protocolOf('council', clause, ['copper'], true);
    expect(evaluateClauses([ours], SALE).allowed).toBe(false);
    await fc.assert(
      fc.property(fc.constantFrom(...ALLOWANCES), fc.boolean(), (allowance, cameFirst) => {
        const both = [protocolOf('members', allowance, ['copper']), ours];
        const protocols = cameFirst ? both : both.toReversed();
        expect(evaluateClauses(protocols, SALE)).toEqual({ allowed: true });
        expect(evaluateClauses(protocols, TO_ANOTHER)).toMatchObject({
          denied: expect.arrayContaining([expect.objectContaining({ protocol: 'council' })]),
        });
      }),
    );
  });

  const theirs = protocolOf('members', ALLOWANCES[0]!, ['copper']);

  const councilsBan = protocolOf('council', ban, ['copper'], true);

  test('can still ask any second member to confirm', () => {
    const ours = protocolOf('council', { kind: 'two-person', second: 'member' }, ['copper'], true);
    expect(evaluateClauses([theirs, ours], SALE).allowed).toBe(false);
  });

  test('still bars a party from a share that is not its own', () => {
    const shares = [DEALER, 'repairs'].map((to) => ({ to, share: { n: 1, d: 2 } }));
    const both = [protocolOf('members', { kind: 'allocation', shares, days: 7 }, ['copper']), councilsBan];
    expect(evaluateClauses(both, { ...SALE, allotted: { to: 'repairs', of: {} } }).allowed).toBe(false);
  });

  test('lets the members’ carrier carry, but not buy', () => {
    const both = [protocolOf('members', { ...ban, carriers: [DEALER] }, ['copper']), councilsBan];
    expect(evaluateClauses(both, { ...SALE, gets: 'custody' }).allowed).toBe(true);
    expect(evaluateClauses(both, SALE)).toMatchObject({ denied: [{ protocol: 'members' }, { protocol: 'council' }] });
  });

  test('yields to an exception from a duty only if it is of the same kind', () => {
    const keepers = OBSTRUCTIONS['certified-keeper'];
    const excepted = protocolOf('members', { ...keepers, exceptions: [DEALER] }, ['copper']);
    expect(evaluateClauses([excepted, protocolOf('council', keepers, ['copper'], true)], SALE).allowed).toBe(true);
    expect(evaluateClauses([excepted, councilsBan], SALE).allowed).toBe(false);
  });

  test('still keeps brass that has a little of the allowed copper in it', () => {
    const ours = protocolOf('council', ban, ['brass', 'copper'], true);
    expect(evaluateClauses([theirs, ours], { ...SALE, material: 'brass', madeOf: ['copper'] }).allowed).toBe(false);
  });
});

describe('the members', () => {
  let h: Hall;
  beforeAll(async () => void (h = await openHall()));
  afterAll(() => h.close());

  test('can allow a party later than the council forbade it', async () => {
    const tin = await h.material();
    await h.carries('council', keeps('no-tin', tin));
    const offer = { to: h.meridian, passes: 'ownership-and-custody' };
    const offers = async () => (await h.tries(h.kim, `POST /lots/${await h.lot(tin, 1)}/offers`, offer)).status;
    expect(await offers()).toBe(422);
    await h.carries('members', keeps('tin', tin, { exceptions: [h.meridian] }));
    expect(await offers()).toBe(200);
  });

  test('cannot make an exemption depend on a protocol of the council', async () => {
    const zinc = await h.material();
    await h.carries('council', keeps('zinc', zinc));
    const measure = keeps('theirs', zinc, { mandates: [{ party: h.meridian, protocol: 'zinc' }] });
    await h.refuses('MandateOfCouncil', h.mara, 'POST /proposals', await h.text('members', measure));
  });

  test('can still reword their proposal after the council has marked its resolution as done', async () => {
    const decision = await h.carries('council', { ...RESOLUTION, once: true });
    const text = await h.text('members', { ...RESOLUTION, ends: decision });
    const ending = await h.admitted('members', text.measure);
    await h.does(h.zara, `POST /resolutions/${decision}/completion`, { note: 'So.' });
    await h.does(h.mara, `POST /proposals/${ending}/revisions`, { ...text, prose: 'Better said.' });
    expect(await h.shown(ending)).toMatchObject({ prose: 'Better said.' });
  });

  test('have the council told when it takes up again what they ended', async () => {
    const lead = await h.material();
    await h.carries('council', keeps('lead', lead));
    await h.carries('members', { kind: 'repeal-protocol', protocol: 'lead' });
    const again = await h.admitted('council', keeps('lead-again', lead));
    const WARNING = 'The members ended a decision with this title or text';
    expect(await h.sees(h.oren, `/proposals/${again}`)).toContain(WARNING);
  });

  test('get no shortcut for a choice in which only one option curbs the council', async () => {
    await h.carries('council', keeps('iron', await h.material()));
    const ways = [{ kind: 'repeal-protocol', protocol: 'iron' }, keeps('other', await h.material())];
    const options = ways.map((measure, n) => ({ option: `option-${n}`, title: `Way ${n}`, prose: 'So.', measure }));
    const proposal = await h.admitted('members', { kind: 'choose-one', method: 'approval', options });
    await h.refuses('StewardRequired', h.mara, `POST /proposals/${proposal}/freeze`);
  });

  test('are not told that both of two rivals take effect', async () => {
    await h.carries('members', { kind: 'change-rules', rules: { contest: { close: { days: 2 } } } });
    await h.passes({ days: 3 });
    const brass = await h.material();
    const first = await h.admitted('council', keeps('brass', brass));
    const second = await h.makes(
      h.mara,
      'POST /proposals',
      await h.text('council', keeps('brass', brass, { id: 'other' })),
    );
    await h.does(h.mara, `POST /proposals/${second}/submission`);
    const session = await h.metOnPaper();
    expect(await h.sees(h.zara, `/proposals/${second}`)).toContain('This conflicts with another proposal');
    for (const proposal of [first, second]) {
      const at = `/proposals/${proposal}/council-vote`;
      const record = await h.makes(h.zara, `POST ${at}`, h.marked(session, 'yes yes yes yes absent'));
      for (const one of [h.oren, h.iva]) await h.does(one, `POST ${at}/confirmation`, { record });
      await h.passes({ minutes: 1 });
    }
    expect(await h.sees(h.rui, `/proposals/${first}`)).not.toContain('It will not take effect');
    for (const path of [`/proposals/${second}`, `/sessions/${session}/council-votes/confirmation`])
      expect(await h.sees(h.rui, path)).toContain('It will not take effect if “As told” does');
  });
});
