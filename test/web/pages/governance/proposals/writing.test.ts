// Editing a proposal's text through forms, without JavaScript: several rules, an end date, amendments and outdated
// texts.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { editOn, fieldsOn } from '../../../form-fields.ts';

journey();

let town: TestTown;
let nils: Person;
let [atMara, atNils, atZara]: Browser[] = [];

beforeAll(async () => {
  town = await openTown({ rules: { token: { days: 365 } } });
  const mara = await town.member('Mara');
  nils = await town.member('Nils');
  for (const material of ['silk', 'glass']) await town.addsMaterial(material);
  [atMara, atNils, atZara] = await Promise.all([mara, nils, town.zara].map(({ id }) => browserOf(town.service, id)));
});
afterAll(() => town.close());

const silk = { kind: 'adopt-protocol', 'clauses.0.kind': 'untouchable', 'clauses.0.materials.silk': 'true' };
const draft = { title: 'Silk stays', prose: 'We weave it ourselves.', ...silk };

describe('a proposal with several rules', () => {
  test('has buttons to add and remove a rule, which keep what was typed', async () => {
    const { status, html, text } = await (atMara as Browser).send('/proposals', {
      ...silk,
      title: 'Silk stays',
      edit: editOn(
        (await (atMara as Browser).open('/proposals/new?rule=untouchable')).html,
        'Nobody keeps a material for too long',
      ),
    });
    expect([status, text]).toEqual([200, expect.stringContaining('For how long at most?')]);
    expect(fieldsOn(html, '/proposals')).toMatchObject({
      title: 'Silk stays',
      'clauses.0.materials.silk': 'true',
      'clauses.1.kind': 'dwell',
    });
    const fewer = await (atMara as Browser).send('/proposals', {
      ...fieldsOn(html, '/proposals'),
      edit: editOn(html, 'Remove this clause'),
    });
    expect(fieldsOn(fewer.html, '/proposals')).toMatchObject({ 'clauses.1.kind': 'dwell' });
    const ofRemovedRule = 'Which outsiders may still have them?';
    expect(text).toContain(ofRemovedRule);
    expect(fewer.text).not.toContain(ofRemovedRule);
  });

  test('says what is missing, field by field', async () => {
    const { status, text } = await (atMara as Browser).send('/proposals', { ...draft, 'clauses.1.kind': 'dwell' });
    expect(status).toBe(400);
    expect(text).toContain('2 things to correct');
    expect((await (atMara as Browser).send('/proposals', { ...draft, until: '2147-02-28' })).text).toContain(
      'The measure would end before it could take effect.',
    );
  });

  test('shows the earliest possible end date in its preview, if it would end before its vote is over', async () => {
    const previewUntil = async (until: string) => {
      const { location } = await (atMara as Browser).send('/proposals', { ...draft, until });
      return (await (atMara as Browser).open(location as string)).text;
    };
    expect(await previewUntil('2147-03-03')).toMatch(/the earliest last day that works is \w+ \d+ March/);
    expect(await previewUntil('2147-12-31')).not.toContain('earliest last day');
  });

  test('shows in words all that it would do, and until when', async () => {
    const { location } = await (atMara as Browser).send('/proposals', {
      ...draft,
      until: '2147-12-31',
      'clauses.1.kind': 'two-person',
      'clauses.1.materials.glass': 'true',
      'clauses.1.second': 'keeper',
      'clauses.2.kind': 'reporting',
      'clauses.2.materials.glass': 'true',
      'clauses.2.report': 'What is left',
      'clauses.2.every.amount': '7',
      'clauses.2.every.unit': 'days',
    });
    const { text } = await (atMara as Browser).open(location as string);
    for (const said of [
      'Nobody from outside may take silk',
      'Nobody hands over glass alone: another keeper has to confirm it.',
      'Whoever holds or gets glass reports every 7 days: What is left.',
      'It ends by itself on 31 December.',
      'there is nothing to test this against',
    ])
      expect(text).toContain(said);
  });
});

test('a proposal with only text can be changed too', async () => {
  const { location: preview } = await (atMara as Browser).send('/proposals', {
    title: 'Thanks',
    prose: 'To all.',
    kind: 'resolution',
  });
  const location = (preview as string).replace('/preview', '');
  const path = `${location}/revisions`;
  const { html } = await (atMara as Browser).open(path);
  expect(await (atMara as Browser).send(path, { ...fieldsOn(html, path), prose: 'To each of you.' })).toMatchObject({
    status: 303,
    location,
  });
  expect((await (atMara as Browser).open(location)).text).toContain('To each of you.');
});

test('a change that comes too late is refused, and what was typed is kept', async () => {
  const mara = atMara as Browser;
  const { location: preview } = await mara.send('/proposals', {
    title: 'Late',
    prose: 'To all.',
    kind: 'resolution',
  });
  const location = (preview as string).replace('/preview', '');
  const path = `${location}/revisions`;
  const fields = fieldsOn((await mara.open(path)).html, path);
  await mara.send(`${location}/withdrawal`);
  const { html } = await mara.send(path, { ...fields, prose: 'An hour of work.' });
  expect(html).toMatch(/role="alert".*An hour of work\./s);
});

describe('a text under discussion', () => {
  let at = '';

  beforeAll(async () => {
    const { location } = await (atMara as Browser).send('/proposals', draft);
    at = (location as string).replace('/preview', '');
    await (atMara as Browser).send(`${at}/submission`);
    await (atZara as Browser).send(`${at}/admission`, { 'textRevision:number': '1' });
  });

  test('is amended by another member, and its proposer is led to the amendment, sees the changed wording and rules, and accepts it', async () => {
    const { html } = await (atNils as Browser).open(`${at}/amendments`);
    const suggested = await (atNils as Browser).send(`${at}/amendments`, {
      ...fieldsOn(html, `${at}/amendments`),
      prose: 'We weave and sew it ourselves.',
      'clauses.0.materials.glass': 'true',
    });
    expect(suggested.status).toBe(303);
    const path = suggested.location as string;
    expect((await (atMara as Browser).open('/')).html).toContain(`href="${path}"`);
    const seen = await (atMara as Browser).open(path);
    expect(seen.text).toContain('Nils suggests a change.');
    expect(seen.text).toMatch(/We weave New: and sew it ourselves\./);
    expect(seen.text).toMatch(/silk New: or glass ?, to own/);
    expect((await (atNils as Browser).send(`${path}/acceptance`)).status).toBe(403);
    expect(await (atMara as Browser).send(`${path}/acceptance`)).toMatchObject({ status: 303, location: at });
    const { text } = await (atMara as Browser).open(at);
    expect(text).toContain('We weave and sew it ourselves.');
    expect(text).toContain('Mara accepted it on 1 March.');
  });

  test('stays unchanged when its proposer declines an amendment, and everybody can read why', async () => {
    const { html } = await (atNils as Browser).open(`${at}/amendments`);
    const fields = fieldsOn(html, `${at}/amendments`);
    expect((await (atNils as Browser).send(`${at}/amendments`, fields)).text).toContain(
      'You have not changed anything yet.',
    );
    const { location } = await (atNils as Browser).send(`${at}/amendments`, { ...fields, title: 'Silk goes' });
    expect((await (atMara as Browser).send(`${location}/rejection`)).text).toContain('Fill this in.');
    expect((await (atMara as Browser).send(`${location}/rejection`, { reason: 'It does not.' })).status).toBe(303);
    expect((await (atZara as Browser).open(at)).text).toContain('Mara declined it on 1 March: “It does not.”');
  });
});

test('a text made outdated by another vote is rewritten, with the text in force beside it', async () => {
  await town.enacts('sovereignty', [
    { kind: 'untouchable', id: 'all', materials: ['silk'], parties: 'all-external', exceptions: [] },
  ]);
  const charter = async () => (await nils.reads('/community', await town.head())).body.charterRevision as number;
  const measure = {
    kind: 'adopt-protocol',
    protocol: 'sovereignty',
    clauses: [{ kind: 'untouchable', id: 'all', materials: ['silk'], parties: 'all-external', exceptions: [] }],
    until: town.in({ days: 200 }),
  };
  const { body } = await nils.posts('/proposals', {
    title: 'For this year',
    prose: 'Let us look again.',
    measure,
    writtenAgainst: await charter(),
  });
  const at = `/proposals/${body.id as string}`;
  await nils.posts(`${at}/submission`);
  await town.zara.posts(`${at}/admission`);
  await town.enacts('sovereignty', [
    { kind: 'untouchable', id: 'all', materials: ['silk', 'glass'], parties: 'all-external', exceptions: [] },
  ]);
  expect((await (atNils as Browser).open('/')).html).toContain(`href="${at}/rebase"`);
  const { text, html } = await (atNils as Browser).open(`${at}/rebase`);
  expect(text).toContain('Another decision has overtaken this proposal');
  expect(html).toMatch(/<ins>glass<\/ins>/);
  const sent = await (atNils as Browser).send(`${at}/rebase`, {
    ...fieldsOn(html, `${at}/rebase`),
    'clauses.0.materials.glass': 'true',
  });
  expect(sent).toMatchObject({ status: 303, location: at });
  expect((await nils.reads(at, await town.head())).body).toMatchObject({
    state: 'deliberation',
    measure: { until: measure.until, clauses: [{ id: 'all', materials: ['silk', 'glass'] }] },
  });
});

describe('a protocol that is in force', () => {
  const glass = { kind: 'two-person', id: 'glass', materials: ['glass'], second: 'keeper' };
  const silk = { kind: 'dwell', id: 'silk', materials: ['silk'], longest: { hours: 36 } };
  const lastOf = async (location: string | null) =>
    (await nils.reads((location as string).replace('/preview', ''), await town.head())).body;

  let ours: object;

  beforeAll(async () => {
    ours = {
      kind: 'untouchable',
      id: 'ours',
      materials: ['glass', 'silk'],
      parties: 'all-external',
      exceptions: [await town.party('carrier', 'Tidal Carriers')],
    };
    await town.enacts('second-hands', [glass, silk, ours]);
  });

  test('can get a proposed change, which keeps the untouched parts as they are', async () => {
    expect((await (atNils as Browser).open('/protocols/second-hands')).html).toContain(
      'href="/protocols/second-hands/change"',
    );
    const { html, text } = await (atNils as Browser).open('/protocols/second-hands/change');
    expect(text).toContain('Nobody keeps silk for longer than 36 hours.');
    const { status, location } = await (atNils as Browser).send('/protocols/second-hands/change', {
      ...fieldsOn(html, '/protocols/second-hands/change'),
      'clauses.0.second': 'steward',
    });
    expect(status).toBe(303);
    expect(await lastOf(location)).toMatchObject({
      measure: { protocol: 'second-hands', clauses: [{ ...glass, second: 'steward' }, silk, ours] },
    });
  });

  test('can be proposed for repeal', async () => {
    const form = (await (atNils as Browser).open('/protocols/second-hands/end')).location as string;
    const { location } = await (atNils as Browser).send('/proposals', {
      ...fieldsOn((await (atNils as Browser).open(form)).html, '/proposals'),
      prose: 'Nobody minds it.',
    });
    expect(await lastOf(location)).toMatchObject({
      title: 'End “second-hands”',
      measure: { kind: 'repeal-protocol', protocol: 'second-hands' },
    });
  });
});

describe('shares', () => {
  const sharing = {
    title: 'Fair wool',
    prose: 'For all.',
    kind: 'adopt-protocol',
    'clauses.0.kind': 'allocation',
    'clauses.0.materials.wool': 'true',
    'clauses.0.days': '30',
  };
  const purposes = (...lines: readonly (readonly string[])[]) =>
    Object.fromEntries(
      lines.flatMap(([name = '', percent = ''], n) => [
        [`clauses.0.shares.${n}.name`, name],
        [`clauses.0.shares.${n}.percent`, percent],
      ]),
    );
  let district = '';

  beforeAll(async () => {
    for (const material of ['wool', 'felt', 'yarn']) await town.addsMaterial(material);
    district = await town.party('facility', 'North Quay');
  });

  test.each([
    ['at least one district or purpose', []],
    [
      'more than 100%',
      [
        ['Repairs', '60'],
        ['Clinic', '40.01'],
      ],
    ],
    ['as a percentage', [['Repairs', 'half']]],
    ['as a percentage', [['Repairs', '']]],
    [
      'Name each purpose',
      [
        ['', ''],
        ['', '10'],
      ],
    ],
    [
      'listed twice',
      [
        ['Repairs', '10'],
        ['repairs', '20'],
      ],
    ],
  ])('are saved as typed, and read "%s"', async (fault, lines) => {
    const { status, text, html } = await (atMara as Browser).send('/proposals', { ...sharing, ...purposes(...lines) });
    expect([status, text]).toEqual([400, expect.stringContaining(fault)]);
    expect({
      'clauses.0.shares.0.name': '',
      'clauses.0.shares.0.percent': '',
      ...fieldsOn(html, '/proposals'),
    }).toMatchObject(purposes(...lines));
  });

  test('have a button that adds more lines', async () => {
    const typed = [
      ['Repairs', '10'],
      ['Clinic', '20'],
    ];
    const { html } = await (atMara as Browser).send('/proposals', {
      ...sharing,
      ...purposes(...typed),
      edit: editOn((await (atMara as Browser).open('/proposals/new?rule=allocation')).html, 'More purposes'),
    });
    expect(fieldsOn(html, '/proposals')).toMatchObject(purposes(...typed, [], []));
  });

  test('are proposed from the empty Yields page, reach a district’s account after the vote, and survive a change to other shares', async () => {
    const [mara, zara] = [atMara, atZara] as [Browser, Browser];
    const [, form = ''] = /href="([^"]+)">Propose shares/.exec((await mara.open('/yields')).html) ?? [];
    const share = `clauses.0.shares.${district}.percent`;
    expect(fieldsOn((await mara.open(form)).html, '/proposals')).toMatchObject({
      'clauses.0.kind': 'allocation',
      [share]: '',
    });
    const kept = {
      'clauses.1.kind': 'untouchable',
      'clauses.1.materials.wool': 'true',
      'clauses.1.freesProducts': 'true',
    };
    const { location } = await mara.send('/proposals', {
      ...sharing,
      [share]: '62.5',
      ...purposes(['Roof repairs', '30']),
      ...kept,
    });
    expect((await mara.open(location as string)).text).toMatch(
      /62.5% to North Quay and 30% to roof repairs.*Products made of it are exempt/s,
    );
    const at = (location as string).replace('/preview', '');
    await mara.send(`${at}/submission`);
    await zara.send(`${at}/admission`, { 'textRevision:number': '1' });
    await town.zara.posts(`${at}/freeze`);
    await town.passes({ days: 3 });
    for (const voter of [town.zara, town.oren, town.iva]) await voter.puts(`${at}/ballot`, { choice: 'yes' });
    await town.passes({ days: 7 });
    const kim = await town.member('Kim', ['keeper']);
    await kim.posts('/lots', {
      material: 'wool',
      quantity: { amount: '200', unit: 'KGM' },
      method: 'weighed',
      owner: town.community,
      custodian: town.community,
      location: 'Yard',
      provenance: 'Shearing',
      model: 'segregated',
    });
    await town.passes({});
    const atKim = await browserOf(town.service, kim.id);
    expect((await atKim.open('/yields')).html).toContain(`href="/yields/${district}"`);
    expect((await atKim.open(`/yields/${district}`)).text).toMatch(/Full share \(62.5%\)\s*125\skg/);

    const thirds = {
      kind: 'allocation',
      id: 'thirds',
      materials: ['felt'],
      days: 7,
      shares: [district, 'roof-repairs'].map((to) => ({ to, share: { n: 1, d: 3 } })),
    };
    const freed = { kind: 'two-person', id: 'pair', materials: ['felt'], second: 'keeper', freesProducts: true };
    const overlapping = {
      ...thirds,
      id: 'overlap',
      materials: ['yarn'],
      shares: thirds.shares.map(({ to }) => ({ to, share: { n: 2, d: 3 } })),
    };
    await town.enacts('felt', [thirds, freed, overlapping]);
    const path = '/protocols/felt/change';
    const changed = await atKim.send(path, {
      ...fieldsOn((await atKim.open(path)).html, path),
      [share]: '50',
      'clauses.1.second': 'steward',
    });
    const { body } = await kim.reads((changed.location as string).replace('/preview', ''), await town.head());
    const shares = [{ to: district, share: { n: 50, d: 100 } }, thirds.shares[1]];
    expect(body.measure.clauses).toEqual([{ ...thirds, shares }, { ...freed, second: 'steward' }, overlapping]);
  });
});
