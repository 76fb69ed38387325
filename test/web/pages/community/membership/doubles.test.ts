// Nobody gets a second vote or a second history by mistake, and namesakes are told apart.
import { afterAll, beforeAll, beforeEach, describe, expect, test } from '@jest/globals';
import { strFromU8, unzipSync } from 'fflate';
import { roundsChecked } from '../../../../support/case-file.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { townsperson } from '../../../../support/town.ts';

let town: TownWithYard;
let zara: Browser;
let oren: Browser;
let kim: Browser;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
});
// Months pass, in which sign-ins end.
beforeEach(async () => {
  zara = await browserOf(town.service, town.zara.id);
  oren = await browserOf(town.service, town.oren.id);
  kim = await browserOf(town.service, town.kim.id);
});
afterAll(() => town.close());

const statusOf = async (person: string) => (await town.reads(town.zara, `/members/${person}`))['status'];
const marked = (name: string, { id }: { readonly id: string }) => `${name} (${id.slice(0, 4)})`;

async function strike(person: string, because: string, meanwhile = async () => {}) {
  expect((await zara.send(`/members/${person}/striking`, { because })).status).toBe(303);
  await oren.send(`/members/${person}/striking/confirmation`);
  await meanwhile();
  await town.passes({ days: 14 });
}

async function callVote(): Promise<string> {
  const draft = { title: 'Soup', prose: 'On Fridays.', measure: { kind: 'resolution' } };
  const proposal = await town.makes(town.mara, 'POST /proposals', draft);
  await town.does(town.mara, `POST /proposals/${proposal}/submission`);
  for (const step of ['admission', 'freeze']) await town.does(town.zara, `POST /proposals/${proposal}/${step}`);
  await town.passes({ days: 3 });
  return proposal;
}
const rollSizeOf = async (proposal: string) =>
  (await town.reads(town.zara, `/proposals/${proposal}`))['rollSize'] as number;

describe('a member who applies again', () => {
  test('is told nothing, but the admitting steward is asked', async () => {
    const first = await town.member('João Pereira');
    const second = await town.applicant('Joao Luis Pereira');
    const path = `/members/${second.id}/admission`;
    const { text, html } = await zara.open(path);
    expect(text).toMatch(/Do we have Joao Luis Pereira already\? João Pereira has been a member since/);
    expect(html).toContain(`href="/members/${first.id}"`);
    expect((await zara.send(path)).status).toBe(409);
    expect((await zara.send(path, { member: 'new' })).status).toBe(303);

    const third = await town.applicant('João Pereira');
    const own = await (await browserOf(town.service, third.id)).open('/my-page');
    expect(own.text).not.toContain(third.id.slice(0, 4));
  });

  test('is not admitted twice along with the others', async () => {
    const applicants = [
      await town.applicant('Bea Lopes'),
      await town.applicant('bea lopes'),
      await town.applicant('Caio Reis'),
    ];
    const { location } = await zara.send(
      '/members/admissions',
      applicants.map(({ id }) => ['persons[]', id]),
    );
    expect(location).toBe(`/members/${applicants[1]!.id}/admission`);
    expect(await Promise.all(applicants.map(({ id }) => statusOf(id)))).toEqual(['member', 'applied', 'member']);
  });

  test('can be struck off as entered twice, and counts only for the votes that were called', async () => {
    const first = await town.member('Davi Costa');
    const double = await town.member('Davi Costa');
    const form = (await zara.open(`/members/${double.id}/striking`)).text;
    expect(form).toMatch(/second entry of the same person.*stay on the roll of every vote that has been called/);
    expect(form).not.toContain('They have left us');
    await town.refuses('CanResign', town.zara, `POST /members/${double.id}/striking`, { because: 'left' });
    const before = await callVote();
    await strike(double.id, 'entered-twice', async () => {
      expect((await (await browserOf(town.service, double.id)).open('/')).text).toContain('you are on the list twice');
    });
    expect(await rollSizeOf(await callVote())).toBe((await rollSizeOf(before)) - 1);
    expect((await kim.open(`/members/${first.id}`)).text).toContain('Davi Costa is a member');
    expect((await kim.open(`/members/${double.id}`)).text).toContain(
      `${marked('Davi Costa', double)} was a second entry`,
    );
  });
});

test('namesakes are told apart wherever one is chosen, listed or downloaded', async () => {
  const anas = [await town.member('Ana Silva'), await town.member('Ana Silva')];
  const lot = await town.lot(await town.material(), 20);
  const pages = [
    `/lots/${lot}/handover`,
    `/lots/${lot}/loan`,
    '/sales/new',
    '/members',
    '/search?q=ana',
    '/members.csv',
    '/proposals/new?kind=grant-role',
  ];
  const texts = await Promise.all(pages.map(async (path) => (await kim.open(path)).text));
  const workbook = await fetch(`${town.url}/members.xlsx`, { headers: { cookie: kim.cookie } });
  texts.push(
    Object.values(unzipSync(new Uint8Array(await workbook.arrayBuffer())))
      .map((file) => strFromU8(file))
      .join(),
  );
  for (const text of texts) for (const ana of anas) expect(text).toContain(marked('Ana Silva', ana));

  const ana = await browserOf(town.service, anas[0]!.id);
  expect((await ana.open(`/persons/${anas[0]!.id}/name`)).html).toContain('value="Ana Silva"');
  await town.does(anas[1]!, `PUT /persons/${anas[1]!.id}/name`, { name: 'Ana Silva Reis' });
  expect((await kim.open('/sales/new')).text).not.toContain('Ana Silva (');
});

describe('a member without a sign-in who has left', () => {
  async function confirm({ location }: { readonly location: string | null }, meanwhile = async () => {}) {
    await town.does(town.oren, `POST ${location!.replace(/persons$/, 'confirmation')}`);
    await meanwhile();
    await town.does(town.iva, `POST ${location!.replace(/persons$/, 'confirmation')}`);
    await town.passes({ days: 7 });
  }
  async function addByName(name: string): Promise<string> {
    await confirm(await zara.send('/register/persons', { name }));
    const { rows } = await town.reads<{ rows: { person: string; name: string }[] }>(town.zara, '/members?limit=200');
    return rows.find((one) => one.name === name)!.person;
  }
  const erase = async (person: string) => {
    await town.does(town.zara, `POST /persons/${person}/erasure-request`);
    await town.does(town.oren, `POST /persons/${person}/erasure`);
  };

  test('comes back with their history, is on later rolls only, and can then get a sign-in', async () => {
    const rosa = await addByName('Rosa Dias');
    const holders = { owner: town.community, custodian: town.community, place: town.place };
    await town.does(town.kim, 'POST /intakes', {
      material: await town.material(),
      quantity: kg(12),
      broughtBy: rosa,
      ...holders,
    });
    await strike(rosa, 'left');
    const without = await callVote();

    const name = 'rosa dias\nTiago Melo';
    const asked = await zara.send('/register/persons', { name });
    expect([asked.status, asked.text]).toEqual([
      409,
      expect.stringContaining('Rosa Dias is coming back A member until'),
    ]);
    const proposed = await zara.send('/register/persons', { name, 'distinct.name0': `${rosa} rosa dias` });
    expect((await oren.open('/')).text).toContain('Rosa Dias (coming back) and Tiago Melo');
    await confirm(proposed);

    expect(await town.reads(town.zara, `/members/${rosa}`)).toMatchObject({
      status: 'member',
      name: 'Rosa Dias',
      endedAt: null,
    });
    expect((await kim.open('/brought?from=2000-01-01&to=2200-01-01')).text.match(/Rosa Dias[^\d]*\d+/g)).toEqual([
      'Rosa Dias 12',
    ]);
    const later = await callVote();
    expect(await rollSizeOf(later)).toBe((await rollSizeOf(without)) + 2);
    await town.passes({ days: 10 });
    for (const vote of [without, later])
      expect(await town.reads(town.zara, `/proposals/${vote}/recount`)).toMatchObject({ agrees: true });

    const relinking = `/persons/${rosa}/relinking`;
    const { code } = (await town.does(town.zara, `POST ${relinking}`)).body;
    const { person: identity, token } = (await town.does(town.anybody, `POST ${relinking}/claim`, { code })).body;
    await town.does(town.oren, `POST ${relinking}/confirmation`, { identity });
    await town.passes({});
    const next = await callVote();
    await town.does(townsperson(town.url, rosa, token as string), `PUT /proposals/${next}/ballot`, { choice: 'yes' });
    await town.passes({ days: 10 });
    expect(await town.reads(town.zara, `/proposals/${next}`)).toMatchObject({ certificate: { yes: 1 } });
    expect(await roundsChecked({ url: town.url, token: town.zara.token }, next)).toHaveLength(1);
  });

  test('is not offered once erased or struck off as a double, and nobody else can be readmitted', async () => {
    const erased = await addByName('Vera Nunes');
    const double = await addByName('Wilma Teles');
    await strike(erased, 'moved-away');
    await strike(double, 'entered-twice');
    await erase(erased);
    for (const person of [erased, double, town.mara.id])
      expect(
        (await zara.send('/register/persons', { name: 'Wilma Teles', 'distinct.name0': `${person} Wilma Teles` }))
          .status,
      ).toBe(409);
    await confirm(await zara.send('/register/persons', { name: 'Vera Nunes\nWilma Teles' }));
  });

  test('stays out if they are erased while the stewards confirm', async () => {
    const name = 'Yara Pinto';
    const yara = await addByName(name);
    await strike(yara, 'left');
    await confirm(await zara.send('/register/persons', { name, 'distinct.name0': `${yara} ${name}` }), () =>
      erase(yara),
    );
    expect(await statusOf(yara)).toBe('left');
  });
});
