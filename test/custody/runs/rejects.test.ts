// A sorting run's rejects, from its form to the dashboard, and through corrections.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Dashboard } from '#chronicle/dashboards';
import type { RunShown } from '#custody/runs';
import { browserOf, type Browser } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
let kim: Browser;
let mixed: string, sorted: string;

beforeEach(async () => {
  town = await openTownWithYard();
  sorted = await town.material('Sorted');
  mixed = await town.lot(await town.material('Mixed'), 2000, { custodian: town.loom });
  kim = await browserOf(town.service, town.kim.id);
});
afterEach(() => town.close());

const send = (more: Record<string, string>, keeper = kim) =>
  keeper.send(`/facilities/${town.loom}/runs`, {
    [`inputs.${mixed}.amount`]: '1000',
    'outputs.0.material': sorted,
    'outputs.0.amount': '700',
    'losses.0.name': 'Water',
    'losses.0.amount': '20',
    ...more,
  });

async function sorts(more: Record<string, string> = {}) {
  const { location } = await send({ rejects: '280', operation: 'D1', ...more });
  const run = await town.reads<RunShown>(town.kim, location ?? '');
  return { ...run, path: location ?? '', rejects: run.outputs[1]?.lot ?? '' };
}

const figures = async () => (await town.reads<Dashboard>(town.mara, '/dashboard')).custody;

/** Has the correction confirmed, if it waits. */
async function corrects(run: string, what: string, body: object = {}): Promise<void> {
  await town.does(town.kim, `POST ${run}/${what}`, { reason: 'Tare', ...body });
  const { waiting } = await town.reads<RunShown>(town.kim, run);
  if (waiting) await town.does(town.lee, `POST ${run}/corrections/${waiting.correction}/confirmation`);
}

test('rejects go to landfill, and only the water counts as used here', async () => {
  expect((await kim.open(`/facilities/${town.loom}/runs/new`)).text).toMatch(
    /Rejects .*Where do they go\? Landfill .*Losses For water and gas only\./,
  );
  const { path, state } = await sorts();
  expect(state).toBe('balanced');
  expect(await figures()).toMatchObject({ destroyed: '280', usedHere: '20', diverted: 0.86, inStock: '1700' });
  expect((await kim.open(path)).text).toMatch(/This run made 700 kg of sorted The run .*Rejects .*· Landfill 280 kg/);
  const [headings, line] = (await kim.open(`/facilities/${town.loom}/runs.csv`)).html.split('\r\n');
  expect([headings, line]).toEqual([
    expect.stringMatching(/Rejects \(kg\),Rejects$/),
    expect.stringMatching(/,700,Sorted: 700 kg,.*,280,Rejects: 280 kg$/),
  ]);
  const { down } = await town.reads<{ down: { ends: object[] } }>(town.kim, `/lots/${mixed}/trace`);
  expect(down.ends).toContainEqual(expect.objectContaining({ kind: 'disposed', share: kg(280) }));
});

test('composted rejects are diverted, and stay one material after it has been renamed', async () => {
  await sorts();
  await town.does(town.kim, 'PUT /materials/rejects/name', { name: 'Residue' });
  await sorts({ operation: 'R3' });
  expect((await figures())?.materials.filter(({ disposed }) => disposed !== '0')).toMatchObject([
    { name: 'Residue', destroyed: '280', recovered: '280', inStock: '0' },
  ]);
});

test('correcting or striking out the run changes the write-off with it', async () => {
  const { path, rejects } = await sorts();
  for (const amount of [250, 270]) {
    await corrects(path, 'corrections', { lots: [{ lot: rejects, quantity: kg(amount) }] });
    expect(await figures()).toMatchObject({ destroyed: String(amount), inStock: '1700' });
  }
  await corrects(path, 'cancellation');
  expect(await figures()).toMatchObject({ destroyed: '0', made: '0', used: '0', inStock: '2000' });
});

test('a run can be struck out after its write-off was corrected by itself', async () => {
  const { path, rejects } = await sorts();
  const { rows } = await town.reads<{ rows: { since: number }[] }>(town.kim, `/movements?lot=${rejects}`);
  await town.does(town.kim, `POST /lots/${rejects}/corrections`, { entry: rows[0]?.since, quantity: kg(200) });
  expect(await figures()).toMatchObject({ destroyed: '200', inStock: '1780' });
  await corrects(path, 'cancellation');
  expect(await figures()).toMatchObject({ destroyed: '0', inStock: '2000' });
});

test('a recipe that is kept from such a run leaves the rejects to each run, and they do not make it unusual', async () => {
  const { path } = await sorts();
  await kim.send(`${path}/recipe`, { facility: town.loom, name: 'Sorting', 'tolerance:number': '5' });
  const { recipes } = await town.reads<{ recipes: { recipe: string; outputs: [] }[] }>(
    town.kim,
    `/facilities/${town.loom}`,
  );
  expect(recipes).toMatchObject([{ outputs: [{ material: sorted }] }]);
  expect(await sorts({ recipe: recipes[0]!.recipe })).toMatchObject({ state: 'balanced' });
});

test('a run without rejects adds no material, and a mistyped weight comes back with the form', async () => {
  await send({ rejects: '', operation: 'D1' });
  expect((await town.tries(town.kim, 'GET /materials/rejects')).status).toBe(404);
  const { status, html } = await send({ rejects: 'some', operation: 'R1' });
  expect(status).toBe(400);
  expect(html).toMatch(/value="some".*<option value="R1" selected/s);
});

test('a protocol on the input shows the rejects under what was used, until the run is struck out', async () => {
  const { material } = await town.reads(town.kim, `/lots/${mixed}`);
  await sorts();
  await town.enacts('stays', [{ kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [material] }]);
  const { path } = await sorts();
  expect((await kim.open('/protocols/stays')).text).toMatch(
    /processed 1,000\skg rejects from that work, disposed of 280\skg/,
  );
  await corrects(path, 'cancellation');
  expect(await town.reads(town.mara, '/protocols/stays/since-the-vote')).toMatchObject({
    sinceFirstCovered: { groups: [{ totals: [{ used: '0', rejects: '0' }] }] },
  });
});
