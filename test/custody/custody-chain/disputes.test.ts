// What a dispute makes of a lot's chain: the rules of each span, the case file, and who may judge.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Townsperson } from '../../support/person.ts';
import { kg } from '../../support/town-builders.ts';
import { keepsAtHome, openDealingTown, type DealingTown } from './town.ts';

let town: DealingTown;
beforeAll(async () => {
  town = await openDealingTown();
});
afterAll(() => town.close());

/** The community gives the lot to a member for safekeeping, who gives it back a day later. */
async function leaveWith(member: Townsperson, lot: string) {
  const there = await town.makes(town.kim, `POST /lots/${lot}/offers`, { to: member.id, passes: 'custody' });
  await town.does(member, `POST /lots/${lot}/offers/${there}/acceptance`);
  await town.passes({ days: 1 });
  const back = await town.makes(member, `POST /lots/${lot}/offers`, { to: town.community, passes: 'custody' });
  await town.does(town.kim, `POST /lots/${lot}/offers/${back}/acceptance`);
  await town.passes({ days: 1 });
}

async function sellToMeridian(lot: string, arrival: object = {}) {
  const offer = { to: town.meridian, passes: 'ownership-and-custody' };
  const transfer = await town.makes(town.kim, `POST /lots/${lot}/offers`, offer);
  await town.does(town.rana, `POST /lots/${lot}/offers/${transfer}/acceptance`, arrival);
  return { lot, transfer };
}

test('a lot that never moved names each version of its rules, and its page says when they ended', async () => {
  const material = await town.material('Lead');
  await town.adopts('gone-before', keepsAtHome(material));
  await town.repeals('gone-before');
  const lot = await town.lot(material, 40);
  await town.adopts('lead-stays', keepsAtHome(material));
  const enactedAt = town.in({});
  await town.adopts('glass-stays', keepsAtHome(await town.material()));
  expect(await town.textOf(`/lots/${lot}`)).not.toContain('Who has held it');
  await town.passes({ days: 3 });
  await town.adopts('lead-stays', [{ ...keepsAtHome(material)[0], parties: [town.meridian] }]);
  const amendedAt = town.in({});
  await town.repeals('lead-stays');
  expect((await town.chainOf(lot)).map(({ rules }) => rules)).toMatchObject([
    [
      { rule: 'lead-stays', since: enactedAt, until: amendedAt, isReplaced: true },
      { rule: 'lead-stays', since: amendedAt, until: town.in({}), isReplaced: false },
    ],
  ]);
  expect(await town.textOf(`/lots/${lot}`)).toMatch(
    /Rules during this time: “lead-stays” \(in force from [^)]+, and replaced by a new version on [^)]+\) and “lead-stays” \(in force from [^)]+ until /,
  );
});

test('a barrier is a rule of the spans that it stood in', async () => {
  const material = await town.material('Lead');
  const lot = await town.lot(material, 40);
  const until = town.in({ days: 1 });
  const scope = { materials: [material], parties: 'all-external' };
  await town.decide('Blockade', { kind: 'raise-barrier', scope, reasons: 'Lorries', until });
  await town.passes({ days: 2 });
  await sellToMeridian(lot);
  const rules = (await town.chainOf(lot)).map((span) => span.rules);
  expect(rules).toMatchObject([[{ kind: 'barrier', title: 'Blockade', until }], []]);
});

describe('a dispute about a lot that a member had kept, under a rule that has ended', () => {
  let dispute: string;
  let lot: string;
  beforeAll(async () => {
    const material = await town.material('Copper');
    lot = await town.takeIn(410, { material }, town.lee);
    await town.correct(lot, { quantity: kg(400) });
    await town.adopts('copper-stays', keepsAtHome(material));
    await leaveWith(town.mara, lot);
    await town.repeals('copper-stays');
    dispute = await town.disputes(town.rana, await sellToMeridian(lot, { arrived: kg(380) }));
    await town.does(town.kim, `POST /cases/${dispute}/statements`, { statement: 'Our scale is right.' });
  });

  test('has each span in its case file, as the file’s check tells it too', async () => {
    const { report, text, told } = await town.file(town.kim, `case/${dispute}?with=names`);
    const chain = report.account.find(({ heading }) => heading === 'Who has held it')!.paragraphs as string[];
    const holders = chain.map((one) => /^Held by \P{L}*(\p{L}+)/u.exec(one)?.[1]);
    const spans = await town.chainOf(lot);
    expect(holders).toEqual(spans.map(({ names }) => names.custodian?.split(' ')[0]));
    expect(holders[1]).toBe('Mara');
    expect(chain[3]).toContain('This is the disputed handover.');
    expect(told).toMatch(/“copper-stays” \(in force from [^)]+ until [^)]+\)/);
    expect(text).toContain('Who has held it');
    expect(report.word.join(' ')).toContain('The chain of custody');
    expect(await town.textOf(`/cases/${dispute}`)).toMatch(/“copper-stays” \(in force from [^)]+ until [^)]+\)/);
  });

  test('names who entered each figure, as it stands now', async () => {
    const { told } = await town.file(town.kim, `case/${dispute}?with=names`);
    expect(told.replaceAll(/\s/g, ' ')).toMatch(
      new RegExp(
        'Taken in, 400 kg: entered by Lee on [^.]+\\. Corrected from \\d+ kg by Kim\\. ' +
          'The amount that was offered: entered by Kim on [^.]+\\. The amount that arrived: entered by Rana on ',
      ),
    );
  });

  test('names who took in the heap of a sold part, and keeps the first figures in its history', async () => {
    const { kim, lee, community, place, does, makes } = town;
    const [material, to] = [await town.material(), await town.party('external', 'Dealer')];
    const load = { material, quantity: kg(130), owner: community, custodian: community, place, confirmed: true };
    const heap = await makes(lee, 'POST /intakes', { ...load, provenance: 'Quay' });
    const sell = async (line: object) => {
      const sale = await makes(kim, 'POST /sales', { to, lines: [{ lot: heap, ...line }] });
      return (await town.reads<{ lines: [{ key: string }] }>(kim, `/sales/${sale}`)).lines[0].key;
    };
    const { told } = await town.file(kim, `handover/${await sell({ quantity: kg(40) })}`);
    expect(told).toMatch(/Taken in, 130\skg: entered by person/);

    await sell({});
    await does(
      lee,
      `POST /corrections/${await makes(kim, `POST /lots/${heap}/corrections`, { quantity: kg(120) })}/confirmation`,
    );
    const { text } = await town.file(kim, `lot/${heap}`);
    expect(text).toMatch(/set aside 90\skg.*recorded a sale or gift of 90\skg/);
  });

  test('names nobody in a file without names, or in the lot’s file', async () => {
    for (const path of [`case/${dispute}`, `lot/${lot}`]) {
      const { html, told } = await town.file(town.mara, path);
      expect(told).toMatch(/Held by person [A-Z]\./);
      expect(html.replaceAll(/<script.*/gs, '')).not.toMatch(/\b(Mara|Lee|Kim|[Yy]ou have held|by you|all of us)\b/);
    }
  });

  test('tells the buyer only who entered the figures of her own handover', async () => {
    const { html, told } = await town.file(town.rana, `case/${dispute}?with=names`);
    expect(told).toContain('The amount that arrived: entered by Rana');
    expect(html).not.toMatch(/Who has held it|copper-stays|Taken in,|\bMara\b|\bLee\b/);
    expect(html).not.toContain(town.mara.id);
  });
});

describe('former holders of a lot', () => {
  async function judgesAfter(holders: readonly Townsperson[]) {
    const heap = await town.lot(town.glass, 100);
    for (const holder of holders) await leaveWith(holder, heap);
    const part = await town.makes(town.kim, `POST /lots/${heap}/splits`, { parts: [kg(10)] });
    const dispute = await town.disputes(town.rana, await sellToMeridian(part));
    await town.passes({});
    const { judges } = await town.reads<{ judges: string[] }>(town.mara, `/cases/${dispute}`);
    return judges.toSorted();
  }
  const idsOf = (people: readonly Townsperson[]) => people.map(({ id }) => id).toSorted();

  test('are not drawn while others can judge', async () => {
    const [first, second, third] = town.founders;
    expect(await judgesAfter([first, second])).toEqual(idsOf([third, town.lee, town.mara]));
    expect(await judgesAfter([...town.founders, town.lee])).toEqual([town.mara.id]);
  });

  test('judge if nobody else can, but whoever acted in the matter stays barred', async () => {
    const judges = await judgesAfter([...town.founders, town.lee, town.mara]);
    expect(judges).toHaveLength(3);
    expect(judges).not.toContain(town.kim.id);
  });
});
