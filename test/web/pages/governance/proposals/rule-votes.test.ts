// Every page names the vote that a rule counts from, and gives each later version its own.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { lineFields } from '../../../../custody/trade/selling.ts';
import { journey } from '../../../../support/journey.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { kg } from '../../../../support/town-builders.ts';
import { keeps, openHall, type Hall } from '../../../../governance/council/hall.ts';

journey();

const PAGE = '/protocols/metal';
const DAY = String.raw`\d+ \w+`;
const DATE = String.raw`\d+ \w+ \d{4}`;

let h: Hall;
let tin: string, lead: string, lot: string, firstRefusal: string;
let adoption: string, amendment: string;

beforeAll(async () => {
  h = await openHall();
  [tin, lead] = [await h.material('Tin'), await h.material('Lead')];
  lot = await h.lot(tin, 100);
});
afterAll(() => h.close());

async function decides(body: 'members' | 'council', measure: object, yes: number, no: number): Promise<string> {
  const voters = body === 'council' ? h.councillors : h.members;
  const proposal = await h.voting(body, measure);
  await h.votes(proposal, voters.slice(0, yes));
  await h.votes(proposal, voters.slice(yes, yes + no), 'no');
  await h.passes({ days: 1 });
  await h.passes({ days: 3 });
  expect(await h.shown(proposal)).toMatchObject({ state: 'enacted' });
  return proposal;
}

/** Returns the path of the refusal's page. */
async function refusesRequest(): Promise<string> {
  const request = { party: h.meridian, material: tin, quantity: kg(1), purpose: 'To melt.' };
  await h.refuses('DeniedByProtocol', h.rana, 'POST /requests', request);
  const { rows } = await h.reads<{ rows: { key: string; since: number }[] }>(h.mara, '/refused-requests');
  return `/refused-requests/${rows.toSorted((a, b) => b.since - a.since)[0]!.key}`;
}

const refusedSale = async () =>
  (await (await browserOf(h.service, h.kim.id)).send('/sales', { to: h.meridian, ...lineFields(lot, { amount: '1' }) }))
    .text;

test('with one version, its words and its recount stand beside what it says', async () => {
  adoption = await decides('council', keeps('metal', tin), 4, 1);
  firstRefusal = await refusesRequest();
  const page = await h.sees(h.mara, PAGE);
  expect(page).toContain('The council adopted it by 4 to 1');
  expect(page).toMatch(/“As told\.” The vote that adopted it .* Yes 4 No 1 .* Check the count/);
  expect(page).not.toContain('Versions');
});

test('an amendment does not take the credit, and names its own body and count', async () => {
  amendment = await decides('members', keeps('metal', tin, { materials: [tin, lead] }), 7, 2);
  for (const reader of [h.mara, undefined]) {
    const page = await h.sees(reader, PAGE);
    expect(page).toMatch(/The council adopted it by 4 to 1 ?\. It was amended once/);
    expect(page).toMatch(new RegExp(`The vote that adopted it ${DATE} Yes 4 No 1`));
    expect(page).toMatch(/Amended by the members · in force .* 7 yes, 2 no .* Adopted by the council .* 4 yes, 1 no/);
    expect(await h.sees(reader, '/protocols')).toMatch(
      new RegExp(`Adopted by the council, ${DATE}, 4 to 1 · Amended by the members, ${DAY}`),
    );
  }
  const { html } = await (await browserOf(h.service, h.mara.id)).open(PAGE);
  expect([...html.matchAll(/proposals\/([\w-]+)\/recount/g)].map(([, id]) => id)).toEqual([amendment, adoption]);
});

test('a refusal, the form that met it and the page for other towns give both votes', async () => {
  const both = new RegExp(`Adopted by the council, ${DATE}, 4 to 1 · This version: by the members, ${DAY}, 7 to 2`);
  expect(await h.sees(h.mara, await refusesRequest())).toMatch(both);
  expect(await refusedSale()).toMatch(both);
  expect(await refusedSale()).toMatch(/to hold\. Adopted by .*7 to 2 · Check the count/);
  expect(await h.sees(undefined, PAGE)).toContain('Refused 4 times');
  expect(await h.sees(undefined, PAGE)).not.toContain('Meridian');
  expect(await h.sees(undefined, `${PAGE}/share`)).toMatch(both);
});

test('an earlier refusal knows nothing of the amendment', async () => {
  expect(await h.sees(h.mara, firstRefusal)).toMatch(/Adopted by the council, [^·]*, 4 to 1 · Check the count/);
});

test('before its vote, a protocol’s address leads to the rule book of that moment', async () => {
  const { location } = await (await browserOf(h.service, h.mara.id)).open(`${PAGE}?asOf=40`);
  expect(location).toBe('/protocols?asOf=40');
});

test('the API still gives the proposal, day and body of the present text', async () => {
  expect(await h.reads(h.mara, PAGE)).toMatchObject({ proposal: amendment, decidedBy: 'members' });
});

test('a protocol that was brought back counts from that vote, and keeps its earlier versions', async () => {
  await decides('members', { kind: 'repeal-protocol', protocol: 'metal' }, 9, 0);
  expect(await h.sees(undefined, PAGE)).toMatch(new RegExp(`Repealed by the members, ${DATE}, 9 to 0`));
  await decides('members', keeps('metal', tin), 8, 1);
  const page = await h.sees(h.mara, PAGE);
  expect(page).toMatch(/The members brought it back by 8 to 1 ?\. .*The vote that brought it back .* Yes 8 No 1/);
  expect(page).toContain('Refused 0 times');
  expect(page).toMatch(/Brought back by the members · in force .* Amended by the members · Repealed on .* 4 yes, 1 no/);
  const line = new RegExp(`Brought back by the members, ${DATE}, 8 to 1`);
  expect(await h.sees(h.mara, '/protocols')).toMatch(line);
  expect(await h.sees(h.mara, '/protocols')).not.toContain('Refused');
  expect(await h.sees(h.mara, await refusesRequest())).toMatch(line);
});

test('a barrier names the body that raised it', async () => {
  const scope = { materials: [lead], parties: 'all-external' };
  const barrier = await decides(
    'council',
    { kind: 'raise-barrier', scope, reasons: 'Thefts.', until: h.in({ days: 20 }) },
    3,
    2,
  );
  for (const path of [`/barriers/${barrier}`, '/protocols'])
    expect(await h.sees(h.mara, path)).toMatch(new RegExp(`Raised by the council, ${DATE}, 3 to 2`));
  await decides('members', { kind: 'lift-barrier', barrier }, 6, 3);
  expect(await h.sees(h.mara, `/barriers/${barrier}`)).toMatch(
    new RegExp(`3 to 2 · Lifted by the members, ${DATE}, 6 to 3`),
  );
});

test('a reader who may not see the votes learns the body and the day, but no count', async () => {
  await decides('members', { kind: 'change-rules', rules: { privateDecisions: true } }, 9, 0);
  for (const path of [PAGE, '/protocols', `${PAGE}/share`])
    expect(await h.sees(undefined, path)).not.toMatch(/\d to \d\b|\d yes|Check the count/);
  expect(await h.sees(undefined, '/protocols')).toMatch(new RegExp(`Brought back by the members, ${DATE}`));
});
