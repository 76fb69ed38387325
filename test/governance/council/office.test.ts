// A council votes only while it is in office, and one council follows another on a set day.
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import type { Townsperson } from '../../support/person.ts';
import { differingViews } from '../../support/rebuilt.ts';
import { openHall, type Hall } from './hall.ts';

let h: Hall;
beforeEach(async () => void (h = await openHall()));
afterEach(() => h.close());

const stateOf = async (proposal: string) => (await h.shown(proposal))['state'];

const election = (people: readonly Townsperson[], term: object) => ({
  kind: 'choose-one',
  method: 'approval',
  seats: people.length,
  replacesHolders: true,
  options: people.map(({ id }, n) => ({
    option: `option-${n}`,
    title: `Candidate ${n}`,
    prose: 'Stands.',
    measure: { kind: 'grant-role', person: id, role: 'steward', ...term },
  })),
});

async function elects(people: readonly Townsperson[], term: object) {
  const proposal = await h.voting('members', election(people, term));
  await h.votes(proposal, h.members, people.map((_, n) => `option-${n}`).join());
  await h.passes({ days: 1 });
  return proposal;
}

describe('a councillor who leaves office', () => {
  test('is no longer asked to vote and cannot, but an earlier ballot stands', async () => {
    const proposal = await h.voting('council');
    await h.votes(proposal, [h.zara, h.oren, h.noor]);
    expect(await h.sees(h.paz, '/')).toMatch(/Vote.*As told|As told.*Vote/);
    for (const one of [h.noor, h.paz]) await h.resigns(one);
    await h.refuses('NoLongerCouncillor', h.paz, `PUT /proposals/${proposal}/ballot`, { choice: 'no' });
    await h.refuses('NoLongerCouncillor', h.noor, `DELETE /proposals/${proposal}/ballot`);
    expect(await h.sees(h.paz, '/')).not.toMatch(/Vote now|Cast my vote/);
    expect(await h.sees(h.paz, `/proposals/${proposal}`)).toContain('You are no longer on the council');
    await h.passes({ days: 1 });
    expect(await stateOf(proposal)).toBe('enacted');
    expect(await h.sees(h.rui, `/proposals/${proposal}`)).toMatch(/Noor\W+Yes.*Paz\W+Left office without voting/);
  });

  test('sends a failed vote back only if those who left could have carried it', async () => {
    const [near, lost] = [await h.voting('council'), await h.voting('council')];
    await h.votes(near, [h.zara, h.oren]);
    await h.votes(lost, [h.zara]);
    await h.resigns(h.paz);
    await h.passes({ days: 1 });
    expect([await stateOf(near), await stateOf(lost)]).toEqual(['deliberation', 'failed']);
    expect(await h.sees(h.rui, `/proposals/${near}`)).toContain('could have carried it');
  });
});

describe('a second election for the same seats', () => {
  async function listStewards() {
    const roles = await Promise.all(h.members.map((one) => h.reads<{ roles: string[] }>(one, '/my-page')));
    return h.members.filter((_, n) => roles[n]?.roles.includes('steward')).map(({ id }) => id);
  }
  const idsOf = (people: readonly Townsperson[]) => people.map(({ id }) => id);

  test.each([
    ['have begun', {}, { days: 10 }],
    ['begin on the same day', { days: 10 }, { days: 10 }],
    ['would begin later', { days: 20 }, { days: 10 }],
  ])('ends the first one’s terms that %s', async (_, first, second) => {
    const from = (wait: { days?: number }) => (wait.days ? { from: h.in(wait) } : {});
    const terms = [from(first), from(second)] as const;
    const [earlier, later] = [
      await h.voting('members', election([h.zara, h.kim, h.lee], terms[0])),
      await h.voting('members', election([h.zara, h.mara, h.rui], terms[1])),
    ];
    for (const proposal of [earlier, later]) await h.votes(proposal, h.members, 'option-0,option-1,option-2');
    for (const days of [1, 4, 6, 14]) await h.passes({ days });
    expect(await listStewards()).toEqual(idsOf([h.zara, h.mara, h.rui]));
    expect(await differingViews(h.service.data)).toEqual([]);
  });

  test('that takes effect first leaves the other saying that it seats nobody', async () => {
    const earlier = await elects([h.zara, h.kim, h.lee], { from: h.in({ days: 20 }) });
    await elects([h.zara, h.mara, h.rui], {});
    await h.passes({ days: 3 });
    expect(await h.sees(h.kim, `/proposals/${earlier}`)).toContain('called later has filled these seats');
  });

  test('only adds seats if it replaces nobody', async () => {
    await elects([h.zara, h.kim, h.lee], {});
    const adding = await h.voting('members', { ...election([h.mara, h.rui], {}), replacesHolders: undefined });
    await h.votes(adding, h.members, 'option-0,option-1');
    await h.passes({ days: 3 });
    expect(await listStewards()).toEqual(idsOf([h.zara, h.kim, h.lee, h.mara, h.rui]));
  });
});

describe('a term', () => {
  test('that has run out ends the vote, and the pages offer an election or the members', async () => {
    await elects(h.founders, { until: h.in({ days: 10 }) });
    const proposal = await h.admitted('council');
    await h.passes({ days: 10 });
    const asked = await Promise.all(h.founders.map((one) => h.tries(one, `POST /proposals/${proposal}/freeze`)));
    expect(asked.map(({ body }) => body['name'])).toContain('CouncilTooSmall');
    for (const path of ['/council', `/proposals/${proposal}`])
      expect(await h.sees(h.zara, path)).toMatch(/a steward’s term has run out.*Elect a council/);
    for (const one of h.founders) expect(await h.sees(one, '/')).not.toContain('Call the vote');
  });

  test('with a first day gives one council at a time', async () => {
    const from = h.in({ days: 30 });
    const proposal = await elects([h.zara, h.mara, h.rui], { from });
    const sitting = async () => /Who sits on it (.*?) Its powers/.exec(await h.sees(h.kim, '/council'))?.[1];
    await h.passes({ days: 28, hours: 23 });
    expect(await sitting()).toMatch(/^Iva .*Noor .*Oren .*Paz .*Zara .*in office from .*: Mara, Rui and Zara/);
    expect(await h.sees(h.kim, `/proposals/${proposal}`)).toContain('the first day of the term');
    await h.passes({ hours: 1 });
    expect(await stateOf(proposal)).toBe('enacted');
    expect(await sitting()).toMatch(/^Mara [^.]*\. Rui [^.]*\. Zara [^.]*\.$/);
  });

  test('begins within 92 days, before it ends, and on one day for all candidates', async () => {
    const refuses = async (name: string, measure: object) =>
      h.refuses(name, h.mara, 'POST /proposals', await h.text('members', measure));
    await refuses('FirstDayTooFar', election(h.founders, { from: h.in({ days: 93 }) }));
    await refuses('TermEndsBeforeStart', election(h.founders, { from: h.in({ days: 40 }), until: h.in({ days: 30 }) }));
    const { options } = election(h.founders, { from: h.in({ days: 40 }) });
    const mixed = [...options.slice(1), ...election([h.zara], {}).options];
    await refuses('FirstDaysDiffer', { kind: 'choose-one', method: 'approval', options: mixed });
  });
});
