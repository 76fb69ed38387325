// Pages name a vote before material gets around it, and block nothing new.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { containsName } from '#engine/kernel/names';
import { playCopperMonth, type CopperTown } from '../../chronicle/dashboards/copper-month.ts';
import { browserOf, type Browser } from '../../support/plain-browser.ts';
import { openTownWithYard } from '../../support/town-builders.ts';

let town: CopperTown;
let kim: Browser;
beforeAll(async () => {
  town = await playCopperMonth();
  kim = await browserOf(town.service, town.kim.id);
});
afterAll(() => town.close());

const textOf = async (path: string) => (await kim.open(path)).text;

test('disposing of protected material says that it leaves, and will show', async () => {
  expect(await textOf(`/lots/${town.heap}/change/disposed`)).toMatch(
    /protected by “copper-stays”.*leaves the community, and will show/,
  );
  expect(await textOf(`/lots/${await town.lot(town.iron, 5)}/change/disposed`)).not.toContain('protected');
});

test('a merge warns beside the bound lot only, and also when the heap is the bound one', async () => {
  const bits = await town.sortOutIron();
  const heap = await town.lot(town.iron, 2000, { custodian: town.loom });
  await town.lot(town.iron, 30, { custodian: town.loom });
  expect((await textOf(`/lots/${heap}/change/merge`)).match(/\d+ kg|Bound by “copper-stays”/g)?.slice(1)).toEqual([
    '30 kg',
    '10 kg',
    'Bound by “copper-stays”',
  ]);
  expect(await textOf(`/lots/${bits}/change/merge`)).toContain('Merging binds this lot too');
  expect(await textOf(`/yard/take-in?material=${town.iron}&into=${bits}`)).toContain('Merging binds this lot too');
  expect(await textOf(`/lots/${bits}/change/disposed`)).toContain('leaves the community.');
});

test('a keeper is told that a longer name is not covered, and may add it all the same', async () => {
  const asked = await kim.send('/materials', { name: 'Copper wire' });
  expect(asked.text).toContain('Protected by “copper-stays”. That will not cover what is taken in as “Copper wire”.');
  const field = /type="radio" name="([^"]+)"/.exec(asked.html)![1]!;
  expect((await kim.send('/materials', { name: 'Copper wire', [field]: ':new' })).status).toBe(303);
  expect((await kim.send('/materials', { name: 'Iron wire' })).status).toBe(303);
});

test.each([
  ['Altkupfer', 'Kupfer', true],
  ['PAPELAO molhado', 'Papelão', true],
  ['PET bottles', 'PET', true],
  ['Carpet', 'PET', false],
])('%s contains %s: %s', (whole, part, expected) => expect(containsName(whole, part)).toBe(expected));

test('a sale says when a protocol that was carried takes effect', async () => {
  const wary = await openTownWithYard({ rules: { contest: { ordinary: { days: 2 } } } });
  try {
    const tin = await wary.material('Tin');
    const sale = `/lots/${await wary.lot(tin, 5)}/sale`;
    const clauses = [{ kind: 'untouchable', id: 'tin', parties: 'all-external', materials: [tin] }];
    await wary.decides({ kind: 'adopt-protocol', protocol: 'tin-stays', clauses });
    const keeper = await browserOf(wary.service, wary.kim.id);
    expect((await keeper.open(sale)).text).toMatch(/passed “As told”, which covers tin. It takes effect on 13\sMarch/);
    await wary.passes({ days: 2 });
    expect((await keeper.open(sale)).text).not.toContain('takes effect');
  } finally {
    await wary.close();
  }
});

test('not even a steward can add a facility under Hand it over', async () => {
  const lot = await town.lot(town.iron, 5, { custodian: town.zara.id });
  const { text } = await (await browserOf(town.service, town.zara.id)).open(`/lots/${lot}/handover`);
  expect(text).toMatch(/To whom\?(?!.*new facility)/);
});
