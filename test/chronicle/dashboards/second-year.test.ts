// A protocol's page as things change later: a wait, amendments, a member who leaves, a rival protocol, its end.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { sell } from '../../custody/trade/selling.ts';
import { journey } from '../../support/journey.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

journey();

const PAGE = '/protocols/stays';

let town: TownWithYard;
let copper = '';
let wire = '';
let heap = '';
let alder = '';
beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
  copper = await town.material('Copper');
  heap = await town.lot(copper, 500);
  alder = await town.party('external', 'Alder');
  await town.decides({ kind: 'change-rules', rules: { timelock: { ordinary: { days: 2 } } } });
  await town.passes({ days: 2 });
});
afterAll(() => town.close());

const open = async (path: string, who = town.mara) => (await browserOf(town.service, who.id)).open(path);
const textOf = async (path: string, who = town.mara) =>
  (await open(path, who)).text.replace(/\s+/g, ' ').replace(/ ([.,])/g, '$1');
const keeps = (materials: string[], more = {}) => ({
  kind: 'untouchable',
  id: 'kept',
  parties: 'all-external',
  materials,
  ...more,
});
async function adopts(protocol: string, clauses: object[], more = {}) {
  await town.decides({ kind: 'adopt-protocol', protocol, clauses, ...more });
  await town.passes({ days: 2 });
}

test('Sell warns of the wait from the start, and the sale and the page remember it', async () => {
  const before = await sell(town, alder, { lot: heap, quantity: kg(1) });
  await town.decides({ kind: 'adopt-protocol', protocol: 'stays', clauses: [keeps([copper])] });
  const warning = 'A vote has passed “As told”, which covers copper.';
  expect(await textOf('/sales/new', town.kim)).toContain(warning);
  const sale = await sell(town, alder, { lot: heap, quantity: kg(399) });
  expect(await textOf(sale, town.kim)).toContain(warning);
  expect(await textOf(before, town.kim)).not.toContain('As told');

  await town.passes({ days: 2 });
  expect(await textOf(sale)).toMatch(/This left after a vote had passed “As told”, but before that took effect/);
  expect(await textOf(before)).not.toContain('As told');
  const text = await textOf(PAGE);
  expect(text).toContain('Still here 100 kg of 100 kg Left against it 0');
  expect(text).toContain(
    'Left before it took effect 399 kg of copper, from the day of the decision until today, 09:00',
  );
});

test('the rule comes before its figures, and a row names what went out uncovered', async () => {
  wire = await town.material('Wire');
  await sell(town, alder, { lot: await town.lot(await town.material('Red metal'), 12) });
  await town.does(town.kim, `POST /lots/${heap}/write-offs`, { cause: 'lost', quantity: kg(9), reason: 'Gone' });
  expect(await textOf(PAGE)).toMatch(
    /Nobody from outside may take copper.*Still here 91 kg of 100 kg.*Not covered Outsiders got 12 kg of red metal/,
  );
});

test('members see by name what a facility holds and what a former member owns, and visitors do not', async () => {
  const ned = await town.member('Ned');
  await town.lot(copper, 18, { owner: ned.id });
  await town.lot(copper, 30, { custodian: town.loom });
  expect(await textOf(PAGE)).not.toContain('Ned');
  await town.does(ned, 'POST /membership/resignation');
  const text = await textOf(PAGE);
  expect(text).toContain('Owned by former members 18 kg of the 139 kg');
  expect(text).toMatch(
    /Still here 139 kg held by Loom, for us or for others 30 kg of which Ned, who has left, owns 18 kg/,
  );
  expect(await textOf(PAGE, town.rana)).not.toMatch(/Ned|Loom|18 kg/);
});

test('voters see what an amendment adds and drops, above the ballot', async () => {
  const twoPeople = { kind: 'two-person', id: 'two', materials: [copper], second: 'keeper' };
  const ballotOn = async (clauses: object[]) => {
    const proposal = await town.proposal('stays', clauses);
    await town.passes({ days: 3 });
    return textOf(`/proposals/${proposal}`);
  };
  expect(await ballotOn([keeps([wire])])).toMatch(
    /It would no longer keep copper here.*Now: Nobody from outside may take copper.*If this passes: Nobody from outside may take wire.*Your vote/,
  );
  expect(await ballotOn([keeps([wire])])).not.toMatch(/nobody from outside gets|before this can take effect/);
  expect(await ballotOn([twoPeople])).toMatch(
    /New: Nobody hands over copper alone.*Now: Nobody from outside may take copper.*This clause is dropped\..*Your vote/,
  );
  expect(await ballotOn([keeps([copper]), twoPeople])).toMatch(
    /Unchanged: Nobody from outside may take copper.*Your vote/,
  );
  await town.passes({ days: 7 });
});

test('an amendment wipes nothing, whether it adds a material or drops one', async () => {
  await town.lot(wire, 11);
  await sell(town, alder, { lot: await town.lot(wire, 7) });
  await adopts('stays', [keeps([copper, wire])]);
  const added = await textOf(PAGE);
  expect(added).toMatch(/Still here 150 kg of 159 kg.*Covered later Wire, only since 25 April/);
  expect(added).toMatch(/got 12 kg of red metal, 7 kg of wire.*: copper .*Lost 9 kg.*: wire Still here 11 kg/);

  await adopts('stays', [keeps([wire])]);
  await sell(town, alder, { lot: await town.lot(copper, 5) });
  await town.passes({ days: 1 });
  await sell(town, alder, { lot: heap, quantity: kg(50) });
  const dropped = await textOf(PAGE);
  expect(dropped).toMatch(/Still here 11 kg of 11 kg.*No longer covered Copper, since/);
  expect(dropped).toMatch(/then dropped: copper .* Passed on to outsiders 0 kg Lost 9 kg/);
});

test('a quota that another protocol blocks says so, to its voters and on both pages', async () => {
  const quota = keeps([wire], {
    parties: [alder],
    quotas: [{ party: alder, quantity: kg(200), window: { days: 30 } }],
  });
  const proposal = await town.proposal('alder', [quota], undefined, 'Alder may buy');
  await town.passes({ days: 3 });
  const conflict = '“Alder may buy” lets Alder have what “As told” forbids.';
  expect(await textOf(`/proposals/${proposal}`)).toMatch(
    new RegExp(`${conflict} “As told” is in force\\. Any refusal wins.*Your vote`),
  );
  expect(await textOf(PAGE)).toContain(`${conflict} This text of “Alder may buy” is not in force yet`);

  for (const founder of town.founders) await town.does(founder, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
  await town.passes({ days: 7 });
  await town.passes({ days: 2 });
  expect(await textOf(PAGE)).toContain(`${conflict} “Alder may buy” is in force.`);
  const text = await textOf('/protocols/alder');
  expect(text).toContain(conflict);
  expect(text).toContain('Alder cannot use its quota of 200 kg, because of “As told”.');
  expect(text).not.toContain('That leaves');

  await adopts('stays', [keeps([wire], { exceptions: [alder] })], { until: town.in({ days: 60 }) });
  const freed = await textOf('/protocols/alder');
  expect(freed).toContain('That leaves 200 kg for now.');
  expect(freed).not.toContain('contradicts');
});

test('near its end, Today and a button lead to renewing it, or to the proposal that would', async () => {
  const button = (href: string) =>
    new RegExp(`<a [^>]*class="btn[^>]*href="${href}"|<a [^>]*href="${href}"[^>]*class="btn`);
  expect((await open('/')).html).not.toContain(`href="${PAGE}/renewal"`);
  await town.passes({ days: 45 });
  expect((await open(PAGE)).html).toMatch(button(`${PAGE}/renewal`));
  expect((await open('/')).html).toContain(`href="${PAGE}/renewal"`);

  const proposal = await town.proposal('stays', [keeps([wire], { exceptions: [alder] })]);
  expect((await open(PAGE)).html).toMatch(button(`/proposals/${proposal}`));
  expect((await open('/')).html).not.toContain(`href="${PAGE}/renewal"`);
  expect(await textOf(`/proposals/${proposal}`)).toContain('before this can take effect');
  expect(await textOf(`/proposals/${proposal}`)).toMatch(
    /Now: It ends by itself on .* If this passes: It has no last day\./,
  );
});

test('a ban that an amendment adds is announced, and blocks a quota in the same protocol', async () => {
  const tin = await town.material('Tin');
  await town.lot(tin, 5);
  const quota = (amount: number) =>
    keeps([tin], {
      id: 'quota',
      parties: [alder],
      quotas: [{ party: alder, quantity: kg(amount), window: { days: 30 } }],
    });
  await adopts('tin', [{ kind: 'two-person', id: 'two', materials: [tin], second: 'keeper' }]);
  await town.decides({ kind: 'adopt-protocol', protocol: 'tin', clauses: [keeps([tin]), quota(20_000)] });
  expect(await textOf('/sales/new', town.kim)).toContain('which covers tin');
  await town.passes({ days: 2 });
  expect(await textOf('/protocols/tin')).toContain('Alder cannot use its quota');
  const raised = await town.proposal('tin', [keeps([tin], { id: 'renamed', carriers: [] }), quota(20_040)]);
  expect(await textOf(`/proposals/${raised}`)).toMatch(
    /If this passes: .*20,040 kg.*Unchanged: Nobody from outside may take tin/,
  );
});

test('a list of all materials never covered one that was added after it', async () => {
  await adopts('most', [keeps([], { materials: 'all' })]);
  await adopts('most', [keeps([copper])]);
  await town.passes({ days: 1 });
  await sell(town, alder, { lot: await town.lot(await town.material('Bronze'), 3) });
  const text = await textOf('/protocols/most');
  expect(text).toContain('Not covered Outsiders got 3 kg of bronze');
  expect(text).toContain('No longer covered Wire, red metal and tin, since 2 September');
});
