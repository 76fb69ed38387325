// What a case file tells somebody who has nothing else: on its page, and through a verifier.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { kg } from '../../support/town-builders.ts';
import { openDisputingTown, type DisputingTown } from './disputed-sales.ts';

let town: DisputingTown;
beforeAll(async () => {
  town = await openDisputingTown();
});
afterAll(() => town.close());

const SALE = 'A handover of 12,000 kg of glass from .+? to Meridian';

describe('a lot’s file', () => {
  test('names the dispute over its handover, says how it ended, and checks the ruling', async () => {
    const sale = await town.sale();
    await town.rules(await town.disputes(town.rana, sale), 'upheld');
    const { text, told, report } = await town.file(town.mara, `lot/${sale.lot}`);
    for (const version of [text, told])
      expect(version).toMatch(
        new RegExp(
          `The lot is 11,620 kg .* Dispute: ${SALE}\\. The complaint was upheld on .*Recorded on arrival: 11,620 kg.*The ticket is clear`,
        ),
      );
    expect(report.checked).toContain('The judges’ opinions add up to the ruling.');
    expect(text).not.toMatch(/It was short|Our scale|\b(Kim|Rana)\b/);
  });

  test('has each of its disputes, including one about a part that was sold from it', async () => {
    const lot = await town.lot(town.glass, 500);
    const offer = { to: town.meridian, passes: 'ownership-and-custody', quantity: kg(100) };
    const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, offer);
    const { lot: part } = await town.reads<{ lot: string }>(town.kim, `/transfers/${transfer}`);
    await town.does(town.rana, `POST /lots/${part}/offers/${transfer}/acceptance`, { arrived: kg(90) });
    await town.rules(await town.disputes(town.rana, { lot: part, transfer }), 'rejected');
    await town.disputes(town.lee, { lot });
    expect((await town.file(town.mara, `lot/${lot}`)).told).toMatch(
      /Dispute 1: A handover of 100 kg .* was rejected .* Dispute 2: 400 kg of glass held by .* still waiting .* Recorded on arrival: 90 kg/,
    );
  });

  test('gives an outside party only the disputes to which it is a party', async () => {
    const lot = await town.lot(town.glass, 12_000);
    const earlier = await town.disputes(town.lee, { lot });
    await town.does(town.lee, `POST /cases/${earlier}/withdrawal`);
    const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: town.meridian, passes: 'custody' });
    await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
    const own = await town.disputes(town.rana, { lot, transfer });
    const disputesIn = async (who: typeof town.rana) =>
      (await town.file(who, `lot/${lot}`)).summary.findings.rulings?.map(({ dispute }) => dispute);
    expect([await disputesIn(town.mara), await disputesIn(town.rana)]).toEqual([[earlier, own], [own]]);
    const { html, summary } = await town.file(town.rana, `lot/${lot}`);
    expect(html).not.toContain(earlier);
    // Only the intake is counted as hidden.
    expect(summary.hidden).toBe(1);
  });
});

test('a handover’s file has its dispute too, and calls a short delivery short, not lost', async () => {
  const sale = await town.sale();
  await town.rules(await town.disputes(town.rana, sale), 'rejected');
  const { text, told } = await town.file(town.mara, `handover/${sale.transfer}`);
  expect(told).toContain('The complaint was rejected');
  expect(told).toContain('It was 380 kg short on arrival.');
  expect(text).toContain('was 380 kg short on arrival, as reported by the complainant.');
  expect(text).not.toMatch(/Lost/);
});

test('a dispute over a lot is titled by what the lot was when it was opened', async () => {
  const lot = await town.lot(town.glass, 40);
  const id = await town.disputes(town.lee, { lot });
  await town.does(town.kim, `POST /lots/${lot}/handovers`, {
    to: await town.party('external', 'Bottle Works'),
    passes: 'ownership-and-custody',
  });
  const { title } = (await town.file(town.mara, `case/${id}`)).summary;
  expect(title).toMatch(/^Dispute: 40 kg of glass held by (?!Bottle Works).+ \(lot \w{4}\s\w{4}\)$/);
});

test('a loan is called a loan, from the offer to the return', async () => {
  const lot = await town.lot(town.glass, 2);
  const loan = { until: town.in({ days: 7 }).slice(0, 10) };
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, {
    to: town.mara.id,
    passes: 'custody',
    loan,
  });
  await town.does(town.mara, `POST /lots/${lot}/offers/${transfer}/acceptance`, { arrived: kg(2) });
  for (const about of [{ lot, transfer }, { lot }]) {
    const { summary, told } = await town.file(town.lee, `case/${await town.disputes(town.kim, about)}`);
    expect(summary.title).toMatch(/^Dispute: A loan of 2 kg of glass from .+ to person B$/);
    expect(told).toMatch(/This is a loan\. At the time, it was due back on|Lent to person B by .+ until/);
  }
  await town.does(town.kim, `POST /loans/${lot}/return`);
  expect((await town.file(town.lee, `lot/${lot}`)).text).toMatch(
    /offered to lend 2 kg .* until .* as a loan from .* recorded the return of the loan of 2 kg/,
  );
});

test('a refusal’s grounds are those of its page, in the language of the file, also for a verifier', async () => {
  const copper = await town.material('Copper');
  const clause = { kind: 'untouchable', id: 'stays', materials: [copper], parties: 'all-external', exceptions: [] };
  await town.enacts('copper-stays', [clause]);
  await town.tries(town.rana, 'POST /requests', {
    party: town.meridian,
    lot: await town.lot(copper, 5),
    purpose: 'Wire',
  });
  const { rows } = await town.reads<{ rows: [{ key: string }] }>(town.kim, '/refused-requests');
  const english = await town.file(town.rana, `refusal/${rows[0].key}`);
  expect(english.told).toMatch(
    /on these grounds: The protocol: “copper-stays”\. Nobody from outside may take copper, to own or to hold\.$/,
  );
  const german = await town.file(town.rana, `refusal/${rows[0].key}`, 'de');
  expect(german.summary.wording?.grounds).toEqual([expect.stringMatching(/^Die Regel: .* Copper/)]);
  expect(german.told).toContain('Die Regel');
  expect(german.report.word).toContainEqual(expect.stringContaining('how rules and loans are put into words'));
});

test('a letter or a judge’s number means one person, whoever takes the file, whenever, and for whichever subject', async () => {
  const heap = await town.lot(town.glass, 12_000);
  const offer = { to: town.meridian, passes: 'ownership-and-custody', quantity: kg(100) };
  const transfer = await town.makes(town.lee, `POST /lots/${heap}/offers`, offer);
  const { lot } = await town.reads<{ lot: string }>(town.kim, `/transfers/${transfer}`);
  await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`);
  const id = await town.disputes(town.rana, { lot, transfer });
  const copies: string[] = [];
  async function takeCopies() {
    for (const who of [town.mara, town.rana])
      for (const path of [`case/${id}`, `handover/${transfer}`, `lot/${lot}`, `lot/${heap}`])
        copies.push((await town.file(who, path)).text);
  }
  await takeCopies();
  await town.does(town.kim, `POST /cases/${id}/statements`, { statement: 'I weighed it.' });
  await town.does(town.oren, `POST /cases/${id}/recusal`);
  await takeCopies();

  for (const text of copies) expect(text).toContain('Person B : offered the material');
  for (const text of copies.slice(8)) {
    expect(text).toMatch(/Person A, speaking for .+ answered/);
    expect(text).toMatch(/and judge 4 was drawn instead/);
  }
});

test('an outside party’s file gives a protocol its title of the time, and does not tell who else its judges are', async () => {
  const tin = await town.material('Tin');
  const clause = { kind: 'untouchable', id: 'stays', materials: [tin], parties: 'all-external', exceptions: [] };
  await town.enacts('tin-stays', [clause]);
  await town.tries(town.rana, 'POST /requests', { party: town.meridian, lot: await town.lot(tin, 5), purpose: 'Cans' });
  const { rows } = await town.reads<{ rows: [{ key: string }] }>(town.kim, `/refused-requests?material=${tin}`);
  const id = await town.disputes(town.rana, { refusal: rows[0].key });
  await town.decides({ kind: 'adopt-protocol', protocol: 'tin-stays', clauses: [{ ...clause, id: 'still' }] });
  expect((await town.reads(town.kim, '/protocols/tin-stays'))['title']).toBe('As told');

  const [, support = ''] = (await town.file(town.rana, `case/${id}`)).text.split('Other entries');
  expect(support).toMatch(/Somebody founded .* The protocol “tin-stays” came into force, as decided in/);
  expect(support).not.toMatch(/judge|As told/i);
});
