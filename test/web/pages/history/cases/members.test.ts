// A member who holds no office brings a dispute, or speaks in one.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import type { Somebody } from '../../../../support/person.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { kg } from '../../../../support/town-builders.ts';
import { openDisputingTown, type DisputingTown } from '../../../../history/case-files/disputed-sales.ts';

journey();

let town: DisputingTown;
let others: Somebody[];
beforeAll(async () => {
  town = await openDisputingTown({ token: { days: 365 } });
  others = [await town.member('Noa'), await town.member('Ben')];
});
afterAll(() => town.close());

const open = async ({ id }: Somebody, path: string) => (await browserOf(town.service, id)).open(path);
const shown = (id: string) =>
  town.reads<{ party: string; parties: string[]; judges: string[] }>(town.mara, `/cases/${id}`);
const linkOf = (html: string, text: string) =>
  new RegExp(`href="([^"]+)"[^>]*>${text}`).exec(html)?.[1]?.replaceAll('&amp;', '&') ?? '';

/** With its candidates. */
const latestDraw = () =>
  JSON.stringify(
    town.service.service.stores.log.readAll(0, 10_000).findLast(({ type }) => type.includes('judges-drawn')),
  );

/** The community answers, and the judges need wait for nobody else. */
async function upholds(id: string): Promise<void> {
  await town.does(town.kim, `POST /cases/${id}/statements`, { statement: 'It may be so.' });
  for (const judge of (await shown(id)).judges.slice(0, 2))
    await (
      await browserOf(town.service, judge)
    ).send(`/cases/${id}/opinions`, { finding: 'upheld', reasons: 'So it was.' });
}

/** Kim records a sale of part of a lot to a buyer without an account. */
async function recordedSale(lot: string, more: object = {}) {
  const to = await town.party('external', `Alder ${await town.head()}`);
  const price = { amount: '2', currency: 'EUR', per: 'KGM' };
  const sale = await town.makes(town.kim, 'POST /sales', { to, lines: [{ lot, quantity: kg(100), price }], ...more });
  return firstLineOf(sale);
}

async function firstLineOf(sale: string) {
  const { lines } = await town.reads<{ lines: { lot: string; key: string }[] }>(town.kim, `/sales/${sale}`);
  return { lot: lines[0]?.lot, transfer: lines[0]?.key };
}

describe('a handover of the community’s material', () => {
  test('is disputed by any member as herself, who is told which outside party reads it', async () => {
    const sale = await town.sale();
    const form = linkOf((await open(town.mara, `/transfers/${sale.transfer}/arrival`)).html, 'Dispute this handover');
    expect((await open(town.mara, form)).text).toContain('All members can read it, and so can Meridian.');
    const id = await town.disputes(town.mara, sale);
    expect(await shown(id)).toMatchObject({
      party: town.mara.id,
      parties: [town.community, town.meridian, town.mara.id],
    });
    expect((await open(town.lee, '/?waits=all')).text).toContain('Mara opened a dispute: Handover of');
    expect((await open(town.lee, `/cases/${id}`)).text).toContain('You speak for Rivermouth.');
    const seenByBuyer = await open(town.rana, `/cases/${id}`);
    expect(seenByBuyer.text).toContain('It was short.');
    expect(seenByBuyer.html).not.toMatch(/\bMara\b/);
  });

  test('by a steward is judged by other members, but not by one who joined since', async () => {
    const sale = await town.sale();
    await town.member('Late');
    const { judges } = await shown(await town.disputes(town.mara, { ...sale, named: [town.zara.id] }));
    expect(judges.toSorted()).toEqual([town.lee, ...others].map(({ id }) => id).toSorted());
  });

  test('is not judged by the keeper whose weight a second person confirmed', async () => {
    const sale = await town.sale();
    const { html } = await open(town.lee, `/lots/${sale.lot}/entries`);
    const entry = Math.max(...[...html.matchAll(/\/entries\/(\d+)/g)].map(([, position]) => Number(position)));
    const id = await town.makes(town.lee, `POST /lots/${sale.lot}/corrections`, { entry, quantity: kg(11_000) });
    await town.does(town.kim, `POST /corrections/${id}/confirmation`);
    const { acted } = await town.reads(town.mara, `/cases/${await town.disputes(town.mara, sale)}`);
    expect(acted).toContain(town.lee.id);
  });

  test('that broke a rule is not judged by the keeper who reported it', async () => {
    const zinc = await town.material('Zinc');
    await town.enacts('zinc-stays', [{ kind: 'untouchable', id: 'stays', materials: [zinc], parties: 'all-external' }]);
    const lines = [{ lot: await town.lot(zinc, 50), quantity: kg(50) }];
    const truck = { to: await town.party('external', 'Zinc Works'), lines, occurredAt: town.ago(0) };
    const breach = await town.makes(town.lee, 'POST /breaches', truck);
    const sale = await town.makes(town.zara, `POST /breaches/${breach}/confirmation`);
    const { acted } = await town.reads(town.mara, `/cases/${await town.disputes(town.mara, await firstLineOf(sale))}`);
    expect(acted).toEqual(expect.arrayContaining([town.zara.id, town.lee.id]));
  });

  test('that a steward disputed and withdrew is not judged by her colleagues when it is opened again', async () => {
    const sale = await town.sale();
    const first = await town.disputes(town.zara, sale);
    const { judges } = await shown(first);
    await town.does(town.zara, `POST /cases/${first}/withdrawal`);
    expect((await shown(await town.disputes(town.kim, sale))).judges).toEqual(judges);
  });

  test('is listed once for the judges, who are led to the rules of its moment', async () => {
    const tin = await town.material('Tin');
    const heap = await town.lot(tin, 500);
    await town.passes({ hours: 3 });
    const before = town.ago(0);
    const sale = await recordedSale(heap);
    await town.enacts('tin-stays', [{ kind: 'untouchable', id: 'stays', materials: [tin], parties: [town.meridian] }]);
    for (const about of [sale, await recordedSale(heap, { occurredAt: before })]) {
      const { text, html } = await open(town.zara, `/cases/${await town.disputes(town.mara, about)}`);
      expect(text.match(/\d\d:\d\d Kim recorded a sale/g)).toHaveLength(1);
      const then = await open(town.zara, linkOf(html, 'See the rules for tin at that moment'));
      expect(then.text).toContain('No protocol restricts it');
    }
    const refusal = await town.tries(town.rana, 'POST /requests', {
      party: town.meridian,
      lot: await town.lot(tin, 5),
      purpose: 'Cans',
    });
    const { rows } = await town.reads<{ rows: { key: string }[] }>(town.mara, '/refused-requests');
    expect(refusal.body['name']).toBe('DeniedByProtocol');
    const { html } = await open(town.rana, `/cases/${await town.disputes(town.rana, { refusal: rows[0]?.key })}`);
    expect((await open(town.rana, linkOf(html, 'See the rules for tin'))).html).toContain(
      'href="/protocols/tin-stays?',
    );
  });

  test('is corrected only after asking whether the rest never left or was lost', async () => {
    const id = await town.disputes(town.mara, await recordedSale(await town.lot(town.glass, 500)));
    await upholds(id);
    const { text, html } = await open(town.kim, `/cases/${id}`);
    expect(text).toContain('Cancel a sale only if the material never left.');
    expect((await open(town.kim, linkOf(html, 'Correct the amount'))).text).toMatch(
      /where is the rest.*It never left.*It left, and was lost/,
    );

    const sale = linkOf(html, 'Cancel this sale').replace(/\?.*/, '');
    const onSale = (await open(town.mara, sale)).text;
    expect(onSale).toMatch(/Disputed by Mara on .* Upheld/);
    expect(onSale).not.toContain('Dispute this handover');
    await town.does(town.kim, `POST ${sale}/cancellation`, { reason: 'The rest never left.' });
    const form = /action="([^"]+\/confirmation)"/.exec((await open(town.lee, sale)).html)?.[1] ?? '';
    await (await browserOf(town.service, town.lee.id)).send(form);
    const after = (await open(town.kim, `/cases/${id}`)).text;
    expect(after).toContain('The sale has been cancelled.');
    expect(after).not.toContain('Correct the amount');
  });
});

test('a material’s page lists the barriers on it', async () => {
  const lead = await town.material('Lead');
  const scope = { materials: [lead], parties: 'all-external', exceptions: [] };
  await town.decides({
    kind: 'raise-barrier',
    scope,
    transit: 'finish',
    reasons: 'Thefts',
    until: town.in({ days: 20 }),
  });
  const { text, html } = await open(town.mara, `/materials/${lead}`);
  expect(html).toContain('href="/barriers/');
  expect(text).not.toContain('No protocol restricts it');
});

test('a member cannot dispute what others own, or a lot that she did not bring', async () => {
  const lot = await town.ownLot(town.glass, town.iva);
  const transfer = await town.makes(town.iva, `POST /lots/${lot}/offers`, {
    to: town.meridian,
    passes: 'ownership-and-custody',
  });
  for (const about of [{ lot, transfer }, { lot: await town.lot(town.glass, 5) }])
    await town.refuses('MayNotOpenCase', town.mara, 'POST /cases', { ...about, statement: 'No.' });
});

test('naming somebody in a complaint about nothing is refused for its subject', async () => {
  const [nothing, named] = [town.place, [town.zara.id]];
  await town.refuses('NoSuchSubject', town.mara, 'POST /cases', { lot: nothing, named, statement: 'No.' });
  const complaint = { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'No.', named };
  await town.refuses('NoSuchProposal', town.mara, `POST /proposals/${nothing}/disputes`, complaint);
});

describe('a load', () => {
  const bring = ({ id }: Somebody, more: object = {}) =>
    town.makes(town.kim, 'POST /intakes', {
      material: town.glass,
      quantity: kg(40),
      owner: town.community,
      custodian: town.community,
      provenance: 'Kiln Road',
      place: town.place,
      broughtBy: id,
      ...more,
    });

  test('is between its bringer and the community, even once it is sold', async () => {
    const lot = await bring(town.mara);
    const newcomer = await town.member('Newcomer');
    const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, {
      to: town.meridian,
      passes: 'ownership-and-custody',
    });
    await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
    const form = await open(town.mara, linkOf((await open(town.mara, `/lots/${lot}`)).html, 'Dispute this load'));
    expect(form.text).toMatch(/Load of glass.*All members can read it\./);
    const id = await town.disputes(town.mara, { lot, named: [town.zara.id] });
    expect(await shown(id)).toMatchObject({ parties: [town.mara.id, town.community], acted: [town.kim.id] });
    expect(latestDraw()).not.toContain(newcomer.id);
    expect((await open(town.rana, `/cases/${id}`)).status).toBe(404);
    expect(await shown(await town.disputes(town.rana, { lot }))).toMatchObject({ isLoad: false, named: [] });
    expect((await town.file(town.mara, `lot/${lot}`)).summary.findings.rulings).toHaveLength(2);
  });

  test('gives its judges rights over its intake, and none over the lot’s sale', async () => {
    const lot = await bring(town.mara);
    const to = await town.party('external', 'Birch');
    const sale = await town.makes(town.kim, 'POST /sales', { to, lines: [{ lot }] });
    const id = await town.disputes(town.mara, { lot });
    await upholds(id);
    const judge = await browserOf(town.service, (await shown(id)).judges[0]!);
    expect((await judge.open(`/cases/${id}`)).text).toContain('Correct the amount');
    expect((await judge.send(`/sales/${sale}/cancellation`, { reason: 'As ruled.' })).status).toBe(403);
    const entries = await town.reads<{ rows: { entry: number }[] }>(town.kim, `/lots/${lot}/entries`);
    const [ofSale, ofIntake] = entries.rows.map(({ entry }) => `/lots/${lot}/entries/${entry}`);
    expect((await judge.open(ofIntake!)).html).toContain(`${ofIntake}/amount`);
    expect((await judge.open(ofSale!)).html).not.toContain(`${ofSale}/amount`);
  });

  test('that went onto a heap is disputed by a keeper as herself, and the ruling leads to its intake', async () => {
    const lot = await bring(town.lee, { into: await bring(town.mara) });
    expect((await open(town.lee, `/lots/${lot}`)).text).toContain('Dispute this load');
    const id = await town.disputes(town.lee, { lot });
    expect((await shown(id)).party).toBe(town.lee.id);
    await upholds(id);
    const entry = await open(town.kim, linkOf((await open(town.kim, `/cases/${id}`)).html, 'Correct the amount'));
    expect(entry.text).toContain('Intake of glass: 40 kg');
    expect(entry.text).not.toContain('booked as lost');

    const position = Number(/\/entries\/(\d+)\/amount/.exec(entry.html)?.[1]);
    // Kim weighed the load and lost the dispute, so her correction needs a second person.
    const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, {
      entry: position,
      quantity: kg(41),
    });
    await town.does(town.zara, `POST /corrections/${correction}/confirmation`);
    expect((await town.file(town.lee, `case/${id}`)).text).toMatch(
      /A load of 40 kg of glass that the complainant brought.*corrected an entry of lot .* from 40 kg to 41 kg/,
    );
  });
});

describe('a member who speaks for neither side', () => {
  test('adds a statement, which the case file keeps apart from the answer', async () => {
    const id = await town.disputes(town.rana, await town.sale());
    const { text } = await open(town.mara, `/cases/${id}`);
    expect(text).toMatch(/Add a statement.*and so can Meridian/);
    expect(text).not.toContain('Give your side');
    await town.does(town.mara, `POST /cases/${id}/statements`, { statement: 'I saw it weighed.' });
    expect((await town.file(town.kim, `case/${id}?with=names`)).text).toMatch(
      /Rivermouth has not answered yet\. What others said Mara gave a statement on .*, speaking for neither side\. I saw it weighed\./,
    );
  });

  test('is not drawn when the dispute is opened again', async () => {
    const sale = await town.sale();
    const first = await town.disputes(town.rana, sale);
    await town.does(town.mara, `POST /cases/${first}/statements`, { statement: 'I saw it weighed.' });
    await town.does(town.rana, `POST /cases/${first}/withdrawal`);
    const second = await town.disputes(town.oren, sale);
    await town.passes({});
    expect(latestDraw()).toContain(second);
    expect(latestDraw()).toContain(town.lee.id);
    expect(latestDraw()).not.toContain(town.mara.id);
  });
});
