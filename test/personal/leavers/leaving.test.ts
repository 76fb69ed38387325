// Whoever leaves, is expelled or is erased holds nothing up.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Townsperson } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

const WAYS: Record<string, (town: TownWithYard, who: Townsperson) => Promise<unknown>> = {
  resigns: (town, who) => town.does(who, 'POST /membership/resignation'),
  async 'is expelled'(town, who) {
    const vote = await town.callsVote({ title: 'Out', measure: { kind: 'expel-member', person: who.id } });
    await town.passes({});
    for (const voter of [...town.founders, town.kim, town.lee, town.mara])
      await town.does(voter, `PUT /proposals/${vote}/ballot`, { choice: 'yes' });
    await town.passes({ minutes: 5 });
  },
  async 'is erased'(town, who) {
    await town.does(who, 'POST /membership/resignation');
    await town.does(who, `POST /persons/${who.id}/erasure-request`);
    await town.does(town.zara, `POST /persons/${who.id}/erasure`);
  },
};

const RULES = { reading: {}, voting: { minutes: 1 }, delegation: { allowed: true } };

async function textOf(town: TownWithYard, who: Townsperson, path: string): Promise<string> {
  await town.passes({});
  return (await (await browserOf(town.service, who.id)).open(path)).text;
}

describe.each(Object.entries(WAYS))('when a member %s', (_, leaves) => {
  let town: TownWithYard;
  const held = { call: '', incident: '', task: '', session: '', loan: '', correction: '' };
  const pledge = () => ({ need: 1, amount: 1, dueAt: town.in({ days: 2 }) });
  let pledges = '';

  beforeAll(async () => {
    town = await openTownWithYard({ rules: RULES });
    const { does, makes, zara, kim, mara, place } = town;
    const ned = await town.member('Ned', ['keeper']);
    held.incident = `/incidents/${await makes(mara, 'POST /incidents', { site: place, kind: 'leak' })}`;
    held.task = `${held.incident}/tasks/${await makes(mara, `POST ${held.incident}/tasks`, { title: 'Pump' })}`;
    await does(ned, `POST ${held.task}/taking`, { minutes: 1440 });
    await does(ned, `POST ${held.incident}/responders`);
    held.call = `/calls-for-help/${await makes(mara, 'POST /calls-for-help', {
      occasion: 'incident',
      subject: held.incident.split('/')[2],
      title: 'Hands',
      where: 'Yard',
      until: town.in({ days: 3 }),
      needs: [{ kind: 'hands', what: 'Pumpers', amount: 1 }],
    })}`;
    const { key, code } = await town.reads<{ key: string; code: string }>(mara, held.call);
    pledges = `POST /help/${key}/${code}/pledges`;
    await does(ned, pledges, pledge());
    const times = { beginsAt: town.in({ days: 8 }), repeats: 'weekly' };
    held.session = `/sessions/${await makes(zara, 'POST /sessions', { kind: 'ordinary', title: 'Weekly', place: 'Hall', ...times })}`;
    await does(zara, `PUT ${held.session}/secretary`, { who: ned.id, following: true });
    held.loan = `/lots/${await town.lot(await town.material('Ladders'), 9)}`;
    const transfer = await makes(kim, `POST ${held.loan}/offers`, { to: ned.id, passes: 'custody', loan: {} });
    await does(ned, `POST ${held.loan}/offers/${transfer}/acceptance`);
    const lot = await town.lot(await town.material(), 100);
    held.correction = `/corrections/${await makes(ned, `POST /lots/${lot}/corrections`, { quantity: kg(10) })}`;
    await does(mara, 'PUT /delegations/all', { to: ned.id });
    await leaves(town, ned);
    await town.passes({});
  });
  afterAll(() => town.close());

  test('their pledge falls open, and the call says so', async () => {
    expect(await textOf(town, town.mara, held.call)).toMatch(/1 missing.*No longer counts/);
    await town.does(town.lee, pledges, pledge());
  });

  test('their task falls open, and they are no longer on their way', async () => {
    expect(await textOf(town, town.mara, held.incident)).toContain('had taken this, but has left the community');
    expect(await town.reads(town.mara, `${held.incident}/response`)).toMatchObject({ coming: [] });
    await town.does(town.lee, `POST ${held.task}/taking`, { minutes: 30 });
  });

  test('their loan stays owed', async () => {
    expect(await textOf(town, town.kim, held.loan)).toContain('has left the community, and still owes it');
  });

  test('their waiting correction can be answered', async () => {
    await town.does(town.lee, `POST ${held.correction}/confirmation`);
  });

  test('a proxy to them lapses', async () => {
    expect(await town.reads(town.mara, '/delegations')).toMatchObject({ rows: [] });
  });

  test('they no longer take the minutes, of this meeting or the next', async () => {
    expect(await textOf(town, town.zara, held.session)).toContain('was to take the minutes, but has left');
    await town.does(town.zara, `POST ${held.session}/cancellation`, { reason: 'It rains.' });
    const { rows } = await town.reads<{ rows: { state: string; secretary: unknown }[] }>(town.zara, '/sessions');
    expect(rows.filter(({ state }) => state !== 'called-off')).toMatchObject([{ secretary: null }]);
  });
});

describe('a seat goes to the next drawn', () => {
  let town: TownWithYard;
  let people: Townsperson[];
  const resigns = (id: string) =>
    town.does(
      people.find((one) => one.id === id)!,
      'POST /membership/resignation',
    );

  beforeAll(async () => {
    town = await openTownWithYard({ rules: { ...RULES, disputes: { arbiters: 1, ruling: { days: 7 } } } });
    people = [town.lee, town.mara];
  });
  afterAll(() => town.close());

  async function electArbiters(...names: string[]) {
    const elected = [];
    for (const name of names) elected.push(await town.member(name));
    for (const { id: person } of elected) {
      const vote = await town.callsVote({ title: 'Arbiter', measure: { kind: 'grant-role', role: 'arbiter', person } });
      await town.passes({});
      for (const voter of [...town.founders, town.kim, town.lee, town.mara])
        await town.does(voter, `PUT /proposals/${vote}/ballot`, { choice: 'yes' });
      await town.passes({ minutes: 5 });
    }
    people.push(...elected);
  }

  test('in a dispute about material', async () => {
    await electArbiters('Uli', 'Rosa');
    const lot = await town.lot(await town.material(), 100);
    const path = `/cases/${await town.makes(town.kim, 'POST /cases', { lot, statement: 'Wrong.' })}`;
    const judgesNow = async () => (await town.reads<{ judges: string[] }>(town.kim, path)).judges;
    const [first = ''] = await judgesNow();
    await resigns(first);
    const judges = await judgesNow();
    expect(judges).toHaveLength(1);
    expect(judges).not.toContain(first);
    expect(await textOf(town, town.kim, path)).toContain('was replaced by the next person in the draw');
    people = people.filter(({ id }) => id !== first);
  });

  test('in an appeal against a suspension', async () => {
    await electArbiters('Pim');
    const path = `/members/${town.mara.id}/suspension`;
    const { position: motion } = (
      await town.does(town.zara, `POST ${path}`, { ground: 'threat-or-violence', reasons: 'Seen.' })
    ).body;
    await town.does(town.oren, `POST ${path}/confirmation`, { motion });
    await town.does(town.mara, 'POST /membership/appeal', { statement: 'No.' });
    const judgesNow = async () => (await town.reads<{ lot: { judges: string[] } }>(town.zara, path)).lot.judges;
    const [first = ''] = await judgesNow();
    await resigns(first);
    const [next = first] = await judgesNow();
    expect(next).not.toBe(first);
    await town.does(
      people.find(({ id }) => id === next)!,
      `POST ${path}/opinions`,
      { finding: 'overturned', reasons: 'Unproven.' },
    );
  });
});
