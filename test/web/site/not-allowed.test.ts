// A member follows a link that was not meant for her. These pages refuse by themselves, before any command is run.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { declaredRejections } from '#kernel';
import { browserOf, type Browser, type PageSeen } from '../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;
let mara: Browser;
let material: string;

beforeAll(async () => {
  town = await openTownWithYard();
  mara = await browserOf(town.service, town.mara.id);
  material = await town.material();
});
afterAll(() => town.close());

function expectRefusal({ text }: PageSeen, name: string) {
  const [, reason] = declaredRejections().get(name)!;
  expect(text.toLowerCase()).toContain(reason.toLowerCase());
}

test('she cannot sort a heap', async () => {
  const sorting = `/lots/${await town.lot(material, 100)}/sorting`;
  expectRefusal(await mara.open(sorting), 'MayNotRun');
  const sent = await mara.send(sorting, { facility: town.loom });
  expect(sent.status).toBe(403);
  expectRefusal(sent, 'MayNotRun');
});

test('she cannot correct a run', async () => {
  const inputs = [{ lot: await town.lot(material, 10, { custodian: town.loom }) }];
  const outputs = [{ material: await town.material('Sand'), quantity: kg(10) }];
  const run = await town.makes(town.kim, 'POST /runs', { facility: town.loom, inputs, outputs });
  expectRefusal(await mara.open(`/runs/${run}/corrections/new`), 'MayNotRun');
});

test('she cannot record a return', async () => {
  const lot = await town.lot(material, 10);
  expectRefusal(await mara.send(`/lots/${lot}/return`, { passes: 'custody', place: town.place }), 'OnlyKeepersRecord');
});

test('she cannot describe a picture', async () => {
  expectRefusal(await mara.open(`/media/${randomUUID()}/description`), 'NotAChronicler');
});

test('she cannot release a trustee’s key', async () => {
  const proposal = await town.proposal('glass-stays', [
    { kind: 'untouchable', id: 'glass', materials: [material], parties: 'all-external' },
  ]);
  expectRefusal(await mara.open(`/proposals/${proposal}/trustee-keys/release`), 'NotTheTrustee');
});
