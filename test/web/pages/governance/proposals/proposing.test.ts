// Proposing every kind of measure and clause through forms, without JavaScript, starting from an empty catalogue.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { browserOf, type Browser, type PageSeen } from '../../../../support/plain-browser.ts';
import { editOn, fieldsOn } from '../../../form-fields.ts';

journey();

type Fields = Readonly<Record<string, string>>;

let town: TestTown;
let mara: Person;
let member: Browser;
let steward: Browser;

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 }, delegation: { allowed: true, topics: ['water'] } } });
  mara = await town.member('Mara');
  member = await browserOf(town.service, mara.id);
  steward = await browserOf(town.service, town.zara.id);
});
afterAll(() => town.close());

const WORDS = { title: 'For the yard', prose: 'It is time.' };

/** Fills in a page's form and sends it, by its main button unless another is named. */
const send = ({ html }: PageSeen, fields: Fields, button?: string, action = '/proposals'): Promise<PageSeen> =>
  steward.send(action, { ...fieldsOn(html, action), ...fields, ...(button && { edit: editOn(html, button) }) });
const form = (query: string): Promise<PageSeen> => steward.open(`/proposals/new?${query}`);

async function stored({ location, text }: PageSeen) {
  if (location === null) throw new Error(text);
  const proposal = location.split('/')[2];
  return { ...(await town.zara.reads(`/proposals/${proposal}`, await town.head())).body, proposal };
}

/** Revises a draft, and returns what it says then. */
async function revised(proposal: string, fields: Fields) {
  const path = `/proposals/${proposal}/revisions`;
  return stored(await send(await steward.open(path), fields, undefined, path));
}

/** Proposes through the form, and checks that new reasons leave the rest of the text as it is. */
async function proposed(page: PageSeen, fields: Fields) {
  const draft = await stored(await send(page, { prose: WORDS.prose, ...fields }));
  const { title, measure, privacy, topic } = await revised(draft.proposal, { prose: 'It is high time.' });
  expect({ title, measure, privacy, topic }).toEqual({
    title: draft.title,
    measure: draft.measure,
    privacy: draft.privacy,
    topic: draft.topic,
  });
  return draft;
}

const partyNamed = async (name: string): Promise<string> => {
  const { html } = await form('kind=expel-party');
  return new RegExp(`value="([^"]+)">${name}<`).exec(html)?.[1] as string;
};

describe('a member of a community with no materials or parties', () => {
  test('is asked what to decide, and told what the community does not have yet', async () => {
    const { text, html } = await member.open('/proposals/new');
    expect(text).toMatch(/What do you want to decide\? Keep a material here.*Give somebody a role.*Adopt a resolution/);
    expect(html).toContain('href="/charter">Change how we decide');
    expect(text).not.toContain('Lift a barrier');
    const none = await member.open('/proposals/new?kind=ratify-suspension');
    expect(none.text).toContain('No clause is suspended.');
    expect(none.html).not.toContain('action="/proposals"');
  });

  test('cannot propose a protocol that enforces nothing', async () => {
    const unnamed = await send(await form('rule=untouchable'), WORDS);
    expect([unnamed.status, unnamed.text]).toEqual([400, expect.stringContaining('nothing would be enforced')]);
    expect(fieldsOn(unnamed.html, '/proposals')).toMatchObject(WORDS);
    expect((await send(await form('kind=adopt-protocol'), WORDS)).text).toContain('Add a clause.');
  });

  test('is told who can add a material, and cannot add one through the form', async () => {
    const { html, text } = await member.open('/proposals/new?rule=untouchable');
    expect(text).toContain('Only stewards and keepers can add a material');
    const sent = { ...fieldsOn(html, '/proposals'), ...WORDS, 'clauses.0.materials._material.name': 'Gold' };
    expect((await member.send('/proposals', sent)).status).toBe(403);
  });

  test('proposes keeping copper in town with one form, which also adds copper to the catalogue', async () => {
    const fields = { ...WORDS, title: 'Copper stays here', 'clauses.0.materials._material.name': 'Copper' };
    const sent = await send(await form('rule=untouchable'), fields);
    expect((await stored(sent)).measure).toEqual({
      kind: 'adopt-protocol',
      protocol: 'copper-stays-here',
      clauses: [
        { kind: 'untouchable', id: 'kept-here', materials: ['copper'], parties: 'all-external', exceptions: [] },
      ],
    });
    expect((await steward.open(sent.location as string)).text).toContain('there is nothing to test this against');
  });

  test('adds a material and a party from within the form, which ticks them and keeps what was typed', async () => {
    const typed = {
      ...WORDS,
      'clauses.0.materials._material.name': 'Glass',
      'clauses.0.exceptions._external.name': 'Repair Café',
    };
    const wrong = await send(await form('rule=untouchable'), {
      ...typed,
      'clauses.0.materials._material.wasteCode': '1',
    });
    expect([wrong.status, fieldsOn(wrong.html, '/proposals')]).toEqual([400, expect.objectContaining(typed)]);
    const { html } = await send(await form('rule=untouchable'), typed, 'Add it now');
    expect(fieldsOn(html, '/proposals')).toMatchObject({
      ...WORDS,
      'clauses.0.materials.glass': 'true',
      'clauses.0.materials._material.name': '',
      [`clauses.0.exceptions.${await partyNamed('Repair Café')}`]: 'true',
    });
  });
});

describe('a quota', () => {
  const KG = { 'clauses.0.quantity.amount': '200', 'clauses.0.quantity.unit': 'KGM' };
  const quotaFor = async (name: string, amount = '200') => ({
    party: await partyNamed(name),
    quantity: { amount, unit: 'KGM' },
    window: { days: 30 },
  });

  test('has a short form, which binds only the party that it names', async () => {
    expect((await member.open('/proposals/new')).html).toContain('href="/proposals/new?kind=quota">Limit how much');
    const { proposal, measure } = await proposed(await form('kind=quota'), {
      ...WORDS,
      ...KG,
      'clauses.0.materials._material.name': 'Brass',
      'clauses.0.party._external.name': 'Bell Foundry',
    });
    const quota = await quotaFor('Bell Foundry');
    expect(measure.clauses).toMatchObject([
      { kind: 'untouchable', materials: ['brass'], parties: [quota.party], quotas: [quota], freesProducts: true },
    ]);
    expect((await member.open(`/proposals/${proposal}`)).text).toContain(
      'Bell Foundry may take at most 200 kg of brass within 30 days. Products made of it are exempt. Under a quota, lots without a weight are refused',
    );
    const changed = await revised(proposal, { 'clauses.0.quantity.amount': '50' });
    expect(changed.measure.clauses[0].quotas).toEqual([await quotaFor('Bell Foundry', '50')]);
  });

  test('has a form that points out each missing answer', async () => {
    const { status, text } = await send(await form('kind=quota'), WORDS);
    expect(status).toBe(400);
    expect(text).toMatch(/Which materials\? Name at least one.* How much at most\? .* For which buyer\? /);
    expect(text).not.toContain('Add a clause.');
  });

  test('is added to the protocol that already keeps the material from the party', async () => {
    for (const material of ['tin', 'zinc', 'nickel']) await town.addsMaterial(material);
    const ban = (id: string, ...materials: string[]) => ({
      kind: 'untouchable',
      id,
      materials,
      parties: 'all-external',
    });
    await town.enacts('tin-stays', [ban('c1', 'tin'), ban('c2', 'zinc', 'nickel')]);
    const { status, text, html } = await send(await form('kind=quota'), {
      ...WORDS,
      ...KG,
      'clauses.0.materials.tin': 'true',
      'clauses.0.party._external.name': 'Tin Works',
    });
    expect([status, text]).toEqual([400, expect.stringContaining('A protocol already restricts this')]);
    const [, link = ''] = /href="([^"]+)">Put the quota into/.exec(html) ?? [];
    const change = await steward.open(link.replaceAll('&amp;', '&'));
    const { proposal, measure } = await stored(await send(change, {}, undefined, '/protocols/tin-stays/change'));
    expect(measure).toMatchObject({
      protocol: 'tin-stays',
      clauses: [{ id: 'c1', parties: 'all-external', quotas: [await quotaFor('Tin Works')] }, { id: 'c2' }],
    });
    expect((await member.open(`/proposals/${proposal}`)).text).toContain('Tin Works may take at most 200 kg of tin');
  });

  test.each([
    [['zinc'], 'would let them take zinc or nickel.'],
    [['tin', 'brass'], 'would let them take tin.'],
  ])('for %j is not put into a clause about other materials', async (materials, explanation) => {
    const ticked = Object.fromEntries(materials.map((code) => [`clauses.0.materials.${code}`, 'true']));
    const party = { 'clauses.0.party.id': await partyNamed('Tin Works') };
    const { text, html } = await send(await form('kind=quota'), { ...WORDS, ...KG, ...ticked, ...party });
    expect(text).toContain(explanation);
    expect(html).not.toContain('/change?');
  });
});

describe('the forms for clauses', () => {
  let cafe = '';
  const length = (at: string, amount: string, unit: string) => ({ [`${at}.amount`]: amount, [`${at}.unit`]: unit });
  const clauseOf = async (page: PageSeen, fields: Fields) => {
    const named = Object.entries(fields).map(([name, value]) => [`clauses.0.${name}`, value]);
    return (await proposed(page, { ...WORDS, ...Object.fromEntries(named) })).measure.clauses[0];
  };

  beforeAll(async () => {
    cafe = await partyNamed('Repair Café');
    await town.enacts('lending', [{ kind: 'two-person', id: 'pair', materials: ['glass'], second: 'keeper' }]);
  });

  test('keep all materials from named parties, with a carrier, a quota and a mandate', async () => {
    const page = await send(await send(await form('rule=untouchable'), {}, 'Add a quota'), {}, 'Add a mandate');
    const clause = await clauseOf(page, {
      'materials._all': 'true',
      [`parties.${cafe}`]: 'true',
      'parties._external.name': 'Ferrum',
      'carriers._carrier.name': 'Tidal',
      'quotas.0.party._external.name': 'ferrum',
      ...length('quotas.0.quantity', '1.25', 'TNE'),
      ...length('quotas.0.window', '30', 'days'),
      'mandates.0.party.id': cafe,
      'mandates.0.protocol': 'lending',
    });
    const ferrum = await partyNamed('Ferrum');
    expect(clause).toMatchObject({
      materials: 'all',
      parties: [cafe, ferrum],
      carriers: [await partyNamed('Tidal')],
      quotas: [{ party: ferrum, quantity: { amount: '1.25', unit: 'TNE' }, window: { days: 30 } }],
      mandates: [{ party: cafe, protocol: 'lending' }],
    });
  });

  test('name several roles, hours, exceptions and consequences', async () => {
    const common = { 'materials.copper': 'true', [`exceptions.${cafe}`]: 'true' };
    expect(
      await clauseOf(await form('rule=certified-keeper'), {
        ...common,
        'roles.steward': 'true',
        'roles.keeper': 'true',
      }),
    ).toMatchObject({ roles: ['steward', 'keeper'], exceptions: [cafe] });
    expect(await clauseOf(await form('rule=dwell'), { ...common, ...length('longest', '36', 'hours') })).toMatchObject({
      longest: { hours: 36 },
      exceptions: [cafe],
    });
    const reports = { ...common, report: 'Stock', ...length('every', '7', 'days'), closes: 'true' };
    expect(await clauseOf(await form('rule=reporting'), reports)).toMatchObject({ closes: true, exceptions: [cafe] });
  });

  test('respond to attempts to get a material out, and must say how', async () => {
    const page = await form('rule=barrier-response');
    expect((await send(page, { ...WORDS, 'clauses.0.materials.copper': 'true' })).text).toContain(
      'tick a role, or do both',
    );
    const closes = {
      'closes.attempts': '3',
      ...length('closes.within', '1', 'days'),
      ...length('closes.lasting', '9', 'days'),
    };
    expect(await clauseOf(page, { 'materials.copper': 'true', ...closes, 'hands.steward': 'true' })).toMatchObject({
      closes: { attempts: 3, within: { days: 1 }, lasting: { days: 9 } },
      hands: ['steward'],
    });
  });

  test.each([
    ['soon', 'Enter a whole number.'],
    ['400', 'between one minute and 366 days'],
  ])('refuse “%s” as a number of days, and keep what was typed', async (days, fault) => {
    const typed = { ...WORDS, 'clauses.0.materials.copper': 'true', 'clauses.0.longest.amount': days };
    const { text, html } = await send(await form('rule=dwell'), typed);
    expect(text).toContain(fault);
    expect(fieldsOn(html, '/proposals')).toMatchObject(typed);
  });
});

describe('a proposal about a member', () => {
  test('explains each role, and stores no name', async () => {
    const page = await form(`kind=grant-role&person=${mara.id}`);
    expect(page.text).toContain('Keeper Takes in and hands over material');
    expect(page.text).toContain('Chronicler Publishes stories');
    const sent = await send(page, { prose: 'She knows the yard.', role: 'keeper', until: '2148-01-31' });
    expect(await stored(sent)).toMatchObject({
      measure: { kind: 'grant-role', person: mara.id, role: 'keeper', until: expect.stringMatching(/^2148-01-31/) },
    });
    const { body } = await town.zara.reads(`${sent.location?.replace('/preview', '')}/revisions/1`);
    expect(body.title).toBe('A member becomes a keeper');
  });

  test('recalls or expels the person named in its URL', async () => {
    const person = town.oren.id;
    const recall = await proposed(await form(`kind=recall-role&person=${person}&role=steward`), {});
    expect(recall.measure).toEqual({ kind: 'recall-role', person, role: 'steward' });
    const expulsion = await proposed(await form(`kind=expel-member&person=${mara.id}`), {});
    expect(expulsion.measure).toEqual({ kind: 'expel-member', person: mara.id });
  });

  test('keeps its person and role once it is admitted, and can still be amended', async () => {
    const { proposal } = await proposed(await form(`kind=grant-role&person=${mara.id}&role=arbiter`), {});
    const at = `/proposals/${proposal}`;
    const early = await steward.open(`${at}/revisions`);
    await town.zara.posts(`${at}/submission`);
    await town.oren.posts(`${at}/admission`, { textRevision: 2 });
    const late = await send(early, { person: town.iva.id }, undefined, `${at}/revisions`);
    expect(late.status).toBe(422);
    const { html, text } = await member.open(`${at}/amendments`);
    expect(text).not.toMatch(/Which role\?|Decide something else/);
    const fields = { ...fieldsOn(html, `${at}/amendments`), until: '2148-01-31' };
    const { location } = await member.send(`${at}/amendments`, fields);
    expect(await stored(await steward.send(`${location}/acceptance`))).toMatchObject({
      measure: { person: mara.id, role: 'arbiter', until: expect.stringMatching(/^2148-01-31/) },
    });
  });

  test('offers no ballot that is less private than the charter asks', async () => {
    expect((await form('kind=expel-member')).text).not.toContain('Open ballot');
  });
});

test('a repeal names the protocol by its title', async () => {
  const measure = {
    kind: 'adopt-protocol',
    protocol: 'rule-7',
    clauses: [{ kind: 'dwell', id: 'brief', materials: ['glass'], longest: { days: 9 } }],
  };
  await town.decides(measure);
  const { location } = await send(await form('kind=repeal-protocol&protocol=rule-7'), { prose: WORDS.prose });
  const { text } = await steward.open(location as string);
  expect(text).toMatch(/End “As told”.*“As told” is repealed/);
  expect(text).not.toContain('rule-7');
});

test('parties are registered, allied and expelled, and rallies are called', async () => {
  expect(
    await proposed(await form('kind=register-party'), { name: 'North Quay', partyKind: 'facility' }),
  ).toMatchObject({
    title: 'Register North Quay',
    measure: { kind: 'register-party', name: 'North Quay', partyKind: 'facility' },
  });
  const party = await town.party('external', 'Deepwell');
  for (const kind of ['ally-party', 'expel-party'])
    expect((await proposed(await form(`kind=${kind}&party=${party}`), {})).measure).toEqual({ kind, party });
  const rally = { purpose: 'Guard the gate', place: 'The gate' };
  expect(await proposed(await form('kind=mandate-rally'), { ...WORDS, ...rally, until: '2147-12-01' })).toMatchObject({
    measure: { kind: 'mandate-rally', ...rally },
  });
});

test('a barrier is proposed, and a guardian’s order is picked by name to be lifted or ratified', async () => {
  const fields = { 'scope.materials.copper': 'true', transit: 'finish', reasons: 'Raids.', until: '2147-12-01' };
  const scope = { materials: ['copper'], parties: 'all-external', exceptions: [] };
  expect((await proposed(await form('kind=raise-barrier'), { ...WORDS, ...fields })).measure).toMatchObject({
    scope,
    transit: 'finish',
    reasons: 'Raids.',
  });
  const guardian = await town.member('Gil');
  await town.decides({ kind: 'grant-role', person: guardian.id, role: 'guardian' });
  const order = { title: 'Night watch', scope, reasons: 'Raids.', until: town.in({ days: 20 }) };
  const { id } = (await guardian.posts('/barriers', order)).body;
  await guardian.posts('/protocols/lending/clauses/pair/suspension', { ground: 'endangers-people' });
  expect(await proposed(await form(`kind=lift-barrier&barrier=${id}`), {})).toMatchObject({
    title: 'Lift the barrier “Night watch”',
    measure: { barrier: id },
  });
  expect(await proposed(await form(`kind=ratify-emergency&decision=${id}`), {})).toMatchObject({
    title: 'Confirm “Night watch”',
    measure: { decision: id },
  });
  const suspension = await form('kind=ratify-suspension&protocol=lending&clause=pair');
  expect((await proposed(suspension, { until: '2147-12-01' })).measure).toMatchObject({
    protocol: 'lending',
    clause: 'pair',
  });
});

describe('a choice between options', () => {
  test('is ranked, and one of its options enforces a rule', async () => {
    const three = await send(await form('kind=choose-one'), { 'options.1.title': 'Sell it' }, 'Add an option');
    const page = await send(three, { 'options.0.title': 'Keep it' }, 'Keep a material here');
    const { measure } = await proposed(page, {
      ...WORDS,
      method: 'ranked',
      tie: 'lot',
      'options.0.clauses.0.materials.glass': 'true',
      'options.2.title': 'Give it away',
    });
    expect(measure).toMatchObject({
      method: 'ranked',
      tie: 'lot',
      options: [
        { option: 'option-1', title: 'Keep it', measure: { protocol: 'keep-it', clauses: [{ materials: ['glass'] }] } },
        { option: 'option-2', title: 'Sell it', measure: { kind: 'resolution' } },
        { option: 'option-3', title: 'Give it away' },
      ],
    });
  });

  const standing = (...people: readonly Person[]): Fields =>
    Object.fromEntries(people.map(({ id }) => [`candidates.${id}`, 'true']));

  test('elects one of several candidates, asks for the role once, and stores none of their names', async () => {
    const page = await form('kind=election');
    expect(page.text.match(/Which role\?/g)).toHaveLength(1);
    const { proposal, title } = await proposed(page, { role: 'auditor', ...standing(mara, town.zara, town.iva) });
    const { body, text } = await town.zara.reads(`/proposals/${proposal}/revisions/2`);
    expect(title).toBe('Elect an auditor');
    expect(Object.keys(body.measure).toSorted()).toEqual(['kind', 'method', 'options', 'tie']);
    expect(body.measure.options[0].measure).toEqual({ kind: 'grant-role', person: mara.id, role: 'auditor' });
    expect(text).not.toMatch(/mara/i);
  });

  test('changes the role for all candidates when an election is rewritten, and lets one be introduced', async () => {
    const candidates = standing(mara, town.zara);
    const { proposal } = await proposed(await form('kind=election'), { ...candidates, role: 'auditor' });
    const path = `/proposals/${proposal}/revisions`;
    expect(fieldsOn((await steward.open(path)).html, path)).toMatchObject({ ...candidates, role: 'auditor' });
    await revised(proposal, { [`about.${mara.id}`]: 'She keeps our books.' });
    const { title, measure } = await revised(proposal, { role: 'arbiter', seats: '2' });
    expect(title).toBe('Elect two arbiters');
    expect(measure.options).toMatchObject([
      { title: 'Mara becomes an arbiter', prose: 'She keeps our books.', measure: { role: 'arbiter' } },
      { title: 'Zara becomes an arbiter', measure: { person: town.zara.id, role: 'arbiter' } },
    ]);
  });

  test('says whom a board would replace', async () => {
    const board = { role: 'steward', replacesHolders: 'true', seats: '3', ...standing(mara, ...town.founders) };
    const { location } = await send(await form('kind=election'), board);
    const { text } = await steward.open(location ?? '');
    expect(text).toContain('The present holders (Iva, Oren and Zara) lose the role unless they are elected.');
    expect(text).toMatch(/^(?!.*becomes a steward).*Standing for election: Mara, Zara, Oren and Iva\./);
  });

  test('refuses fewer candidates than seats, and keeps what was typed', async () => {
    const typed = { role: 'auditor', seats: '3', ...standing(mara, town.zara) };
    const { status, text, html } = await send(await form('kind=election'), typed);
    expect([status, text]).toEqual([400, expect.stringContaining('Tick a candidate for every seat')]);
    expect(fieldsOn(html, '/proposals')).toMatchObject(typed);
  });

  test('is offered to somebody who steps down or leaves, and with one candidate becomes a yes-or-no vote', async () => {
    const offer = 'href="/proposals/new?kind=election&amp;role=steward"';
    for (const path of ['/roles/steward/resignation', '/membership/resignation'])
      expect((await steward.open(path)).html).toContain(offer);
    expect((await member.open('/membership/resignation')).text).not.toContain('successor');
    const { measure } = await proposed(await form('kind=election&role=steward'), standing(mara));
    expect(measure).toEqual({ kind: 'grant-role', person: mara.id, role: 'steward' });
  });

  test('refuses the same candidate twice among other options', async () => {
    const grant = (n: number) => ({
      [`options.${n}.kind`]: 'grant-role',
      [`options.${n}.person`]: mara.id,
      [`options.${n}.role`]: 'auditor',
    });
    const { status, text } = await send(await form('kind=choose-one'), { ...WORDS, ...grant(0), ...grant(1) });
    expect([status, text]).toEqual([422, expect.stringMatching(/two options have the same name/i)]);
  });
});

test('a plain proposal keeps sealed ballots and dependencies under More', async () => {
  await town.proposal('pending', []);
  const { text } = await form('kind=resolution');
  expect(text).toMatch(/Open ballot .* Secret ballot .* More Sealed ballot .* Does it depend on other proposals\?/);
});

test('a rule shows a material by its current name in the catalogue, and a protocol by its title', async () => {
  await town.addsMaterial('pet');
  await town.zara.puts('/materials/pet/name', { name: 'PET flakes' });
  await town.enacts('loan-terms', [{ kind: 'two-person', id: 'pair', materials: ['pet'], second: 'keeper' }]);
  const { title } = (await town.zara.reads('/protocols/loan-terms', await town.head())).body;
  const { location } = await send(await form('rule=untouchable'), {
    ...WORDS,
    'clauses.0.materials.pet': 'true',
    'clauses.0.mandates.0.party.id': await partyNamed('Repair Café'),
    'clauses.0.mandates.0.protocol': 'loan-terms',
  });
  const { text } = await steward.open(location as string);
  expect(text).toContain('Nobody from outside may take PET flakes');
  expect(text).toContain(`is exempt while “${title}” is in force`);
  expect((await steward.open('/protocols/loan-terms')).text).toContain('Nobody hands over PET flakes alone');
});

describe('a draft', () => {
  test('depends on another proposal, says so on its page, and can drop it again', async () => {
    const first = await proposed(await form('kind=resolution'), { title: 'Rent the shed' });
    const box = `requires.${first.proposal}`;
    const page = await form('kind=resolution');
    expect(page.html).toContain(box);
    const { proposal, requires } = await proposed(page, { ...WORDS, [box]: 'true' });
    expect(requires).toEqual([first.proposal]);
    expect((await steward.open(`/proposals/${proposal}`)).text).toContain('Depends on: Rent the shed');
    const path = `/proposals/${proposal}/revisions`;
    const { html } = await steward.open(path);
    expect(html).not.toContain(`requires.${proposal}`);
    const { [box]: ticked, ...others } = fieldsOn(html, path);
    expect(ticked).toBe('true');
    expect((await stored(await steward.send(path, others))).requires).toEqual([]);
  });

  test('of a resolution says that nothing will be enforced, takes a privacy level and a topic, and can become a protocol', async () => {
    const page = await form('kind=resolution');
    expect(page.text).toContain('Biolithic does not enforce it');
    const { proposal } = await proposed(page, { ...WORDS, privacy: 'secret', topic: 'water' });
    expect((await steward.open(`/proposals/${proposal}/preview`)).text).toContain('Biolithic does not enforce it');
    const path = `/proposals/${proposal}/revisions`;
    const other = await send(await steward.open(path), {}, 'Keep a material here', path);
    expect(await stored(await send(other, { 'clauses.0.materials.glass': 'true' }, undefined, path))).toMatchObject({
      title: WORDS.title,
      privacy: 'secret',
      topic: 'water',
      measure: { kind: 'adopt-protocol', clauses: [{ materials: ['glass'] }] },
    });
  });

  test('keeps the parts that its form cannot show', async () => {
    const first = (await town.zara.posts('/proposals', { ...WORDS, measure: { kind: 'resolution' } })).body.id;
    const protocol = {
      kind: 'adopt-protocol',
      protocol: 'borrowed',
      origin: { community: 'Delta', protocol: 'theirs', textHash: 'a'.repeat(64) },
      until: '2148-03-01T09:30:00.000Z',
      clauses: [
        { kind: 'dwell', id: 'odd', materials: ['glass', 'copper'], longest: { days: 1, seconds: 5 } },
        { kind: 'two-person', id: 'noted', materials: 'all', second: 'chronicler', freesProducts: false },
      ],
    };
    const rules = { kind: 'change-rules', rules: { voting: { days: 5 } } };
    const options = [protocol, rules].map((measure, n) => ({
      ...WORDS,
      title: `Way ${n}`,
      option: `way-${n}`,
      measure,
    }));
    const { charterRevision: writtenAgainst } = (await mara.reads('/community', await town.head())).body;
    for (const measure of [protocol, rules, { kind: 'choose-one', method: 'approval', tie: 'lot', options }]) {
      const text = { ...WORDS, measure, requires: [first], privacy: 'open' };
      const { id } = (await town.zara.posts('/proposals', { ...text, writtenAgainst })).body;
      const after = await revised(id, { prose: 'Reworded.' });
      expect(after).toMatchObject({ ...text, prose: 'Reworded.' });
      expect(after.measure).toEqual(measure);
    }
  });
});
