// An election to a role, from its draft to its winners taking their seats and the replaced holders losing theirs.
import { afterEach, describe, expect, test } from '@jest/globals';
import { USUAL_PRIVACY } from '#community/charter/privacy.ts';
import { roundsChecked } from '../../support/case-file.ts';
import type { Townsperson } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { openTown } from '../../support/town-builders.ts';
import type { TestTown } from '../../support/town.ts';

const opened: TestTown[] = [];
afterEach(() => Promise.all(opened.splice(0).map((town) => town.close())));

const NAMES = ['zara', 'oren', 'iva', 'mara', 'nils', 'pia'] as const;
type Name = (typeof NAMES)[number];

/** Zara, Oren and Iva are the stewards. An option's code is its candidate's name. */
async function openVillage(rules: object = {}, guardians: readonly Name[] = []) {
  const town = await openTown({ rules: { token: { days: 365 }, reading: {}, voting: { days: 1 }, ...rules } });
  opened.push(town);
  const { zara, oren, iva, does, makes, reads } = town;
  const mara = await town.member('Mara');
  const nils = await town.member('Nils');
  const pia = await town.member('Pia');
  const people: Record<Name, Townsperson> = { zara, oren, iva, mara, nils, pia };
  await town.elects({ guardian: guardians.map((name) => people[name].id) });

  const textOf = (candidates: readonly Name[], terms: object, role = 'steward') => ({
    title: 'A new board',
    prose: 'It is time.',
    measure: {
      kind: 'choose-one',
      method: 'approval',
      options: candidates.map((option) => ({
        option,
        title: option,
        prose: option,
        measure: { kind: 'grant-role', person: people[option].id, role },
      })),
      ...terms,
    },
  });
  return {
    town,
    ...people,
    textOf,
    /** Opens the vote, in which Zara, Mara and Iva all make the same choice. */
    async votes(text: object, choice: string): Promise<string> {
      const path = `/proposals/${await makes(zara, 'POST /proposals', text)}`;
      await does(zara, `POST ${path}/submission`);
      for (const step of ['admission', 'freeze']) await does(oren, `POST ${path}/${step}`);
      await town.passes({});
      for (const voter of [zara, mara, iva]) await does(voter, `PUT ${path}/ballot`, { choice });
      return path;
    },
    async closes(path: string) {
      await town.passes({ days: 1 });
      return reads(zara, path);
    },
    async holders(role = 'steward'): Promise<Name[]> {
      const { rows } = await reads<{ rows: { person: string }[] }>(zara, `/roles?role=${role}`);
      return NAMES.filter((name) => rows.some(({ person }) => person === people[name].id));
    },
    textAt: async (path: string) => (await (await browserOf(town.service, zara.id)).open(path)).text,
  };
}

const BOARD = { seats: 3, replacesHolders: true };

describe('the result of an election', () => {
  test('says that a steward is re-elected, and that a newcomer becomes one', async () => {
    const { textOf, votes, closes, textAt } = await openVillage();
    const text = textOf(['zara', 'mara'], { seats: 2 });
    for (const option of text.measure.options) Object.assign(option, { title: 'A member becomes a steward' });
    const path = await votes(text, 'zara,mara');
    await closes(path);
    const page = await textAt(path);
    expect(page).toMatch(/What it changes Zara is re-elected as steward.*Mara becomes a steward/);
    expect(page).not.toContain('Zara becomes');
  });

  test('does not call its only winner elected if she has left', async () => {
    const { town, pia, textOf, votes, closes, textAt } = await openVillage();
    const path = await votes(textOf(['mara', 'pia'], {}), 'pia');
    await town.does(pia, 'POST /membership/resignation');
    await closes(path);
    for (const page of [path, '/proposals?show=decided'])
      expect(await textAt(page)).toMatch(/^(?!.*(Chosen|Elected)).*Pia won a seat, but left the community\./);
  });

  test('says why a split of 2 to 2 elects nobody and is not drawn, and what to do', async () => {
    const { town, iva, nils, textOf, votes, closes, textAt } = await openVillage();
    const path = await votes(textOf(['mara', 'pia'], { tie: 'lot' }), 'mara');
    for (const voter of [iva, nils]) await town.does(voter, `PUT ${path}/ballot`, { choice: 'pia' });
    expect(await closes(path)).toMatchObject({ outcome: 'NotApproved' });
    const text = await textAt(path);
    expect(text).toMatch(
      /No candidate had enough support\. There was no random draw.*more than half.*propose it again/,
    );
    expect(text).not.toContain('It failed.');
    expect(await textAt('/proposals?show=decided')).toContain('No candidate had enough support.');
    expect(await textAt('/proposals/new?kind=choose-one')).toContain('A split such as 2 to 2');
  });

  test('says so if a draw decided its only seat', async () => {
    const { textOf, votes, closes, textAt } = await openVillage();
    const path = await votes(textOf(['mara', 'pia'], { tie: 'lot' }), 'mara,pia');
    await closes(path);
    expect(await textAt(path)).toMatch(/^(?!.*most ticks).*A random draw decided between mara and pia\./);
  });
});

describe('an election that replaces the present holders', () => {
  test('is secret, seats the winners and then recalls the others, and can be checked afterwards', async () => {
    const { town, zara, textOf, votes, closes, holders, textAt } = await openVillage({ roleMinimum: { steward: 3 } });
    const path = await votes(textOf(['zara', 'iva', 'mara', 'nils'], BOARD), 'zara,mara,nils');
    const before = await town.head();
    expect(await closes(path)).toMatchObject({
      state: 'enacted',
      privacy: 'secret',
      elected: 'mara',
      winners: ['mara', 'nils', 'zara'],
    });
    expect(await holders()).toEqual(['zara', 'mara', 'nils']);
    const types = town.service.service.stores.log.readAll(before).map(({ type }) => /role-(\w+)/.exec(type)?.[1]);
    expect(types.filter(Boolean)).toEqual(['granted', 'granted', 'granted', 'recalled', 'recalled']);

    expect(await textAt(path)).toContain('Oren is no longer a steward');
    expect(await town.reads(zara, `${path}/recount`)).toMatchObject({ agrees: true });
    const id = path.slice('/proposals/'.length);
    expect(await roundsChecked(zara, id)).toEqual(['turnout']);
    expect(await textAt(`/case-files/vote/${id}`)).toContain('Elected: person C, person D and person A.');
    for (const page of [`${path}/recount`, '/proposals?show=decided'])
      expect(await textAt(page)).toContain('Elected: Mara, Nils and Zara.');
  });

  test('removes nobody if a tie leaves the last seat empty, and says so', async () => {
    const { town, nils, textOf, votes, closes, holders, textAt } = await openVillage();
    const path = await votes(textOf(['zara', 'iva', 'mara', 'nils'], BOARD), 'zara,iva,mara,nils');
    await town.does(nils, `PUT ${path}/ballot`, { choice: 'mara,nils' });
    expect(await closes(path)).toMatchObject({ state: 'enacted', winners: ['mara', 'nils'] });
    expect(await holders()).toEqual(['zara', 'oren', 'iva', 'mara', 'nils']);
    expect(await textAt(path)).toContain('Zara and Iva were tied. One seat stays empty, so nobody loses the role.');
  });

  test('still replaces them if a winner has left, and says what became of each seat', async () => {
    const { town, nils, textOf, votes, closes, holders, textAt } = await openVillage();
    const path = await votes(textOf(['mara', 'nils', 'pia'], BOARD), 'mara,nils,pia');
    await town.does(nils, 'POST /membership/resignation');
    expect(await textAt(path)).toMatch(/nils Nils has left the community, and cannot take the role\. pia Cast my vote/);
    expect(await closes(path)).toMatchObject({ state: 'enactment-failed', failure: 'NotAMember' });
    expect(await holders()).toEqual(['mara', 'pia']);
    const text = await textAt(path);
    expect(text).toMatch(/Passed, and partly carried out.*Nils left the community, so that seat stays empty/);
    expect(text).toMatch(/What it changes Mara becomes a steward\. Pia becomes a steward\..*Oren is no longer/);
    expect(await textAt('/record')).toContain('was carried out only in part');
    for (const page of [path, `${path}/recount`, '/proposals?show=decided'])
      expect(await textAt(page)).toContain('Elected: Mara and Pia. Nils won a seat, but left the community.');
    expect(text.match(/Chosen/g)).toHaveLength(2);
  });

  test('keeps as many holders as the charter requires if a winner has left, and says who stays', async () => {
    const { town, nils, textOf, votes, closes, holders, textAt } = await openVillage({ roleMinimum: { steward: 3 } });
    const path = await votes(textOf(['mara', 'nils', 'pia'], BOARD), 'mara,nils,pia');
    await town.does(nils, 'POST /membership/resignation');
    await closes(path);
    expect(await textAt(path)).toMatch(/partly carried out.*seat stays empty\. \w+ keeps the role for now/);
    await town.passes({ days: 30 });
    await closes(path);
    expect(await holders()).toEqual([expect.any(String), 'mara', 'pia']);
    expect(await textAt(path)).toMatch(
      /seat stays empty\. \w+ was not replaced, because the role would have had fewer/,
    );
  });

  test('spares whoever got the role after the vote was called, and owes nothing for a holder who stepped down', async () => {
    const { town, iva, pia, textOf, votes, closes, holders } = await openVillage({
      timelock: { ordinary: { days: 3 } },
    });
    const earlier = await votes(
      { ...textOf([], {}), measure: { kind: 'grant-role', person: pia.id, role: 'steward' } },
      'yes',
    );
    await closes(earlier);
    const path = await votes(textOf(['mara', 'nils'], { replacesHolders: true }), 'mara');
    await town.does(iva, 'POST /roles/steward/resignation');
    for (let day = 0; day < 4; day += 1) await closes(path);
    expect(await closes(path)).toMatchObject({ state: 'enacted', winners: ['mara'] });
    expect(await holders()).toEqual(['mara', 'pia']);
    expect(town.service.service.obligations.status().aside).toEqual([]);
  });

  test('keeps as many holders as the charter requires while a winner is suspended', async () => {
    const { town, zara, oren, nils, textOf, votes, closes, holders } = await openVillage({
      roleMinimum: { steward: 3 },
    });
    const path = await votes(textOf(['mara', 'nils', 'pia'], BOARD), 'mara,nils,pia');
    await town.does(zara, `POST /members/${nils.id}/suspension`, {
      ground: 'threat-or-violence',
      reasons: 'A quarrel.',
      until: town.in({ days: 5 }),
    });
    const { motions } = await town.reads<{ motions: { motion: number }[] }>(oren, `/members/${nils.id}/suspension`);
    await town.does(oren, `POST /members/${nils.id}/suspension/confirmation`, { motion: motions[0]?.motion });
    expect(await closes(path)).toMatchObject({ state: 'passed' });
    expect(await holders()).toHaveLength(4);
    await town.passes({ days: 7 });
    await closes(path);
    expect(await closes(path)).toMatchObject({ state: 'enacted' });
    expect(await holders()).toEqual(['mara', 'nils', 'pia']);
  });

  test('cannot be vetoed by the guardians whom it replaces, unlike one that only adds guardians', async () => {
    const override = { quorum: { n: 1, d: 3 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
    const veto = { guardians: 1, grounds: ['unlawful'], window: { days: 2 }, override };
    const { town, pia, textOf, votes, closes } = await openVillage({ veto }, ['pia']);
    const adding = await votes(textOf(['mara', 'nils'], { seats: 2 }, 'guardian'), 'mara,nils');
    const replacing = await votes(
      textOf(['mara', 'nils'], { seats: 2, replacesHolders: true }, 'guardian'),
      'mara,nils',
    );
    await closes(replacing);
    const reasons = { ground: 'unlawful', reasons: 'No.' };
    await town.refuses('NoVeto', pia, `POST ${replacing}/veto`, reasons);
    await town.does(pia, `POST ${adding}/veto`, reasons);
    for (const voter of town.founders) await town.does(voter, `PUT ${adding}/ballot`, { choice: 'yes' });
    await closes(adding);
    expect(await closes(adding)).toMatchObject({ state: 'enacted', winners: ['mara', 'nils'] });
  });
});

test('a steward whom an election would replace can admit and call it, but neither decline nor delay it', async () => {
  const { town, zara, mara, textOf, textAt } = await openVillage();
  const text = textOf(['mara', 'nils'], { replacesHolders: true });
  const path = `/proposals/${await town.makes(mara, 'POST /proposals', text)}`;
  const html = async () => (await (await browserOf(town.service, zara.id)).open(path)).html;
  await town.does(mara, `POST ${path}/submission`);
  expect(await textAt(path)).toContain('Admit');
  expect(await html()).not.toContain('/inadmissibility');
  await town.refuses('OwnCase', zara, `POST ${path}/inadmissibility`, { reason: 'I like my seat.' });
  await town.does(zara, `POST ${path}/admission`);
  expect(await html()).toContain(`action="${path}/freeze"`);
  expect(await html()).not.toContain('name="lastDay"');
  await town.refuses('VotingTooFar', zara, `POST ${path}/freeze`, { closesAt: town.in({ days: 5 }) });
  await town.does(zara, `POST ${path}/freeze`);
});

test('a candidate can neither admit nor call a sealed election, because the caller chooses its trustees', async () => {
  const { town, zara, oren, mara, textOf } = await openVillage({ privacy: { ...USUAL_PRIVACY, persons: 'sealed' } });
  const text = textOf(['zara', 'mara', 'nils'], { seats: 2 });
  const path = `/proposals/${await town.makes(mara, 'POST /proposals', text)}`;
  const html = async () => (await (await browserOf(town.service, zara.id)).open(path)).html;
  await town.does(mara, `POST ${path}/submission`);
  expect(await html()).not.toContain(`action="${path}/admission"`);
  await town.refuses('OwnCase', zara, `POST ${path}/admission`);
  await town.does(oren, `POST ${path}/admission`);
  expect(await html()).not.toContain(`action="${path}/freeze"`);
  await town.refuses('OwnCase', zara, `POST ${path}/freeze`, { trusteeKeys: [] });
  await town.does(oren, `POST ${path}/freeze`, { trusteeKeys: [] });
});

test('an election that does not replace the holders only adds to them, and a holder can win it', async () => {
  const { textOf, votes, closes, holders } = await openVillage();
  const path = await votes(textOf(['zara', 'mara', 'nils'], { seats: 2 }), 'zara,mara');
  expect(await closes(path)).toMatchObject({ state: 'enacted', holders: null });
  expect(await holders()).toEqual(['zara', 'oren', 'iva', 'mara']);
});

test('seats need one role, enough candidates, and as many successors as the charter requires', async () => {
  const { town, zara, textOf } = await openVillage({ roleMinimum: { steward: 3 } });
  const refuses = (name: string, text: object) => town.refuses(name, zara, 'POST /proposals', text);
  const options = ['a', 'b'].map((option) => ({
    option,
    title: option,
    prose: option,
    measure: { kind: 'resolution' },
  }));
  await refuses('SeatsNeedOneRole', textOf([], { options, seats: 2 }));
  await refuses('SeatsNeedOneRole', textOf([], { options, replacesHolders: true }));
  const terms = textOf(['mara', 'nils'], {}).measure.options.map((one, n) => ({
    ...one,
    measure: { ...one.measure, until: town.in({ days: 100 + n }) },
  }));
  await refuses('SeatsNeedOneRole', textOf([], { options: terms, seats: 2 }));
  await refuses('TooFewCandidates', textOf(['mara', 'nils'], { seats: 3 }));
  await refuses('TooFewSeats', textOf(['mara', 'nils'], { seats: 2, replacesHolders: true }));
  await refuses('MalformedRequest', textOf(['mara', 'nils'], { seats: 0 }));
});

test('the end of a board’s term is announced a month ahead, and so is whoever stays on after it', async () => {
  const { town, zara, textOf, votes, closes, holders, textAt } = await openVillage();
  const until = town.in({ days: 60 });
  const text = textOf(['mara', 'nils'], { ...BOARD, seats: 2 });
  for (const { measure } of text.measure.options) Object.assign(measure, { until });
  await closes(await votes(text, 'mara,nils'));
  expect(await town.reads(zara, '/deadlines')).toMatchObject({
    rows: [{ what: 'term-ends', about: 'steward', at: until }],
  });
  expect(await town.reads(town.anybody, '/deadlines')).toMatchObject({ rows: [] });
  expect((await zara.reads('/my-page/calendar')).text).toContain('SUMMARY:Term of office ends: Stewards');
  expect(await textAt('/')).not.toContain('Call an election');
  await town.passes({ days: 29 });
  expect(await textAt('/')).toMatch(/Steward: the term of Mara and Nils is running out.*Call an election/);
  await town.passes({ days: 31 });
  expect(await holders()).toHaveLength(1);
  expect(await textAt('/')).toMatch(
    /the term of (Mara|Nils) has ended, but there is no successor yet.*Call an election/,
  );
  expect((await (await browserOf(town.service, zara.id)).open('/')).html).toMatch(
    /role=steward&amp;seats=2&amp;until=2147-/,
  );
  await town.does(
    zara,
    `POST /proposals/${await town.makes(zara, 'POST /proposals', textOf(['iva', 'pia'], {}))}/submission`,
  );
  expect(await textAt('/')).toContain('See the election');
});
