// Whoever lost a dispute cannot block what its judges ruled.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { findCorrectors } from '#custody/lot-state/remedy.ts';
import { journey } from '../../../../support/journey.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

let town: TownWithYard;
let dealer: string;
beforeAll(async () => {
  town = await openTownWithYard();
  dealer = await town.party('external', 'Dealer');
});
afterAll(() => town.close());

async function textOf(who: { readonly id: string }, path: string): Promise<string> {
  await town.passes({});
  return (await (await browserOf(town.service, who.id)).open(path)).text;
}

/** Mara complains, Kim answers, and the stewards are drawn and uphold it. */
async function uphold(subject: object): Promise<string> {
  const path = `/cases/${await town.makes(town.mara, 'POST /cases', { ...subject, statement: 'That is wrong.' })}`;
  await town.does(town.kim, `POST ${path}/statements`, { statement: 'It is right.' });
  await town.passes({});
  for (const judge of [town.zara, town.oren])
    await town.does(judge, `POST ${path}/opinions`, { finding: 'upheld', reasons: 'Undo it.' });
  return path;
}

async function sell() {
  const lot = await town.lot(await town.material(), 100);
  const sale = `/sales/${await town.makes(town.kim, 'POST /sales', { to: dealer, lines: [{ lot }] })}`;
  const { lines } = await town.reads<{ lines: [{ key: string }] }>(town.kim, sale);
  const waiting = async () =>
    `${sale}/corrections/${(await town.reads<{ waiting: { correction: string } }>(town.kim, sale)).waiting.correction}`;
  return { lot, sale, transfer: lines[0].key, waiting };
}

const why = { reason: 'The judges said so.' };

test('the keeper who made a sale cannot decline its cancellation, and a judge confirms it and closes the dispute', async () => {
  const { kim, lee, zara, mara, does, refuses } = town;
  const { lot, sale, transfer, waiting } = await sell();
  await refuses('OnlyKeepersCorrectSales', zara, `POST ${sale}/cancellation`, why);
  const path = await uphold({ lot, transfer });
  for (const keeper of [kim, lee]) expect(await textOf(keeper, '/')).toContain('A ruling is to be carried out');
  expect(await textOf(lee, path)).toMatch(/still to be carried out.*only if the material never left.*Record a return/);

  await does(lee, `POST ${sale}/cancellation`, why);
  await refuses('InvolvedCannotDecline', kim, `POST ${await waiting()}/refusal`);
  await refuses('MayNotSecondCorrection', mara, `POST ${await waiting()}/confirmation`);
  expect(await textOf(kim, sale)).toMatch(/Yes, cancel it You were involved(?!.*No, keep it)/);
  expect(await textOf(mara, path)).toContain('cancellation is waiting for a second person');
  expect(await textOf(zara, '/')).toContain('asks you to confirm that a sale');
  await does(zara, `POST ${await waiting()}/confirmation`);
  expect(await textOf(zara, path)).toMatch(/Close the dispute.*The sale has been cancelled/);

  const note = { note: 'The sale is undone.' };
  await refuses('NotAJudgeOfTheCase', kim, `POST ${path}/remedy/closure`, note);
  await does(zara, `POST ${path}/remedy/closure`, note);
  await refuses('NoRemedyOpen', zara, `POST ${path}/remedy/closure`, note);
  expect(await textOf(mara, path)).toMatch(/Zara.* closed the dispute on .*The sale is undone/);
  expect(await textOf(kim, '/')).not.toContain('A ruling is to be carried out');
});

test('the task outlasts the week in which a ruling is news, and the judges’ rights end with the dispute', async () => {
  const { lot, sale, transfer, waiting } = await sell();
  const path = await uphold({ lot, transfer });
  await town.passes({ days: 10 });
  expect(await textOf(town.kim, '/')).toContain('A ruling is to be carried out');
  expect(await textOf(town.oren, sale)).toContain('Cancel this sale');
  await town.does(town.oren, `POST ${sale}/cancellation`, why);
  await town.does(town.lee, `POST ${await waiting()}/refusal`);
  expect(await textOf(town.mara, path)).toMatch(/Lee.* declined a correction of the sale/);
  await town.does(town.zara, `POST ${path}/remedy/closure`, { note: 'It really left.' });
  await town.refuses('OnlyKeepersCorrectSales', town.oren, `POST ${sale}/cancellation`, why);
});

test('a judge records the return of what really left, and the keeper who lost cannot', async () => {
  const { zara, kim, community, place } = town;
  const { lot, transfer } = await sell();
  const route = `POST /lots/${lot}/handovers`;
  await town.refuses('OnlyKeepersRecord', zara, route, { to: community, place, passes: 'ownership-and-custody' });
  const path = await uphold({ lot, transfer });
  const other = await town.party('external', 'Other dealer');
  await town.refuses('OnlyKeepersRecord', zara, route, { to: other, passes: 'custody' });
  await town.refuses('InvolvedCannotRecordReturn', kim, route, { to: community, place, passes: 'custody' });
  expect(await textOf(kim, path)).not.toContain('Record a return');
  expect(await textOf(zara, path)).toContain('Record a return');
  const judge = await browserOf(town.service, zara.id);
  await judge.send(`/lots/${lot}/return`, { place, passes: 'ownership-and-custody' });
  expect(await town.reads(kim, `/lots/${lot}`)).toMatchObject({ owner: community, custodian: community });
  expect(await textOf(zara, path)).toMatch(/100.kg came back(?!.*Cancel this sale)/);
});

test('a judge corrects a disputed load, and its keeper cannot decline that', async () => {
  const { kim, zara, oren, mara, community, place } = town;
  const load = { material: await town.material(), quantity: kg(40), owner: community, custodian: community, place };
  const lot = await town.makes(kim, 'POST /intakes', { ...load, broughtBy: mara.id });
  await uphold({ lot });
  const correction = `/corrections/${await town.makes(zara, `POST /lots/${lot}/corrections`, { quantity: kg(60) })}`;
  await town.refuses('InvolvedCannotDecline', kim, `POST ${correction}/refusal`);
  expect(await textOf(kim, correction)).toContain('so you cannot decline it');
  await town.does(oren, `POST ${correction}/confirmation`);
  expect(await town.reads(mara, '/my-page/data')).toMatchObject({ loads: [{ lot, amount: '60', by: kim.id }] });
});

describe('in a community of three', () => {
  const remedies = [{ case: '', lot: '', judges: ['judge'], involved: ['loser', 'winner'] }];
  const roster = { holdersOf: () => ['loser'], isMember: () => true };

  test('the only judge needs no second person, since the loser’s silence would be a veto', () => {
    expect(findCorrectors('judge', remedies, roster, 'entry')).toMatchObject({
      seconds: ['judge', 'loser'],
      decliners: [],
    });
  });

  test('the only keeper, who lost, now needs the judge', () => {
    expect(findCorrectors('loser', remedies, roster, 'entry').seconds).toEqual(['judge']);
  });

  test('an uninvolved keeper needs no second person once the judge has left', () => {
    const keepers = { holdersOf: (role: string) => (role === 'keeper' ? ['loser', 'new'] : []), isMember: () => false };
    expect(findCorrectors('new', remedies, keepers, 'entry').seconds).toEqual(['new', 'loser']);
  });

  test('a judge who has left has no say', () => {
    expect(findCorrectors('judge', remedies, { ...roster, isMember: () => false }, 'entry').empowered).toEqual([]);
  });
});
