// A town whose protocol keeps copper here, and whose copper gets out all the same.
import { sell } from '../../custody/trade/selling.ts';
import { kg, openTownWithYard } from '../../support/town-builders.ts';

export async function playCopperMonth() {
  const town = await openTownWithYard();
  const { kim, zara, does, makes } = town;
  const copper = await town.material('Copper');
  const iron = await town.material('Iron');
  const heap = await town.lot(copper, 500);
  const alder = await town.party('external', 'Alder Metals');
  const birch = await town.party('external', 'Birch Metals');
  const quotas = [{ party: birch, quantity: kg(50), window: { days: 30 } }];
  const clause = { kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [copper], quotas };
  await town.enacts('copper-stays', [clause]);
  await town.passes({ days: 2 });
  await town.lot(copper, 100);
  await sell(town, birch, { lot: heap, quantity: kg(40) });
  await sell(town, alder, { lot: await town.lot(iron, 70) });
  await town.passes({ days: 3 });
  await sell(town, alder, { lot: await town.lot(await town.material('Cu'), 33) });
  for (const [cause, amount] of Object.entries({ disposed: 30, used: 20, lost: 5, taken: 25 }))
    await does(kim, `POST /lots/${heap}/write-offs`, {
      cause,
      quantity: kg(amount),
      reason: 'Gone',
      ...(cause === 'disposed' && { operation: 'R4' }),
    });
  const report = (lot: string, amount: number) =>
    makes(kim, 'POST /breaches', { to: alder, lines: [{ lot, quantity: kg(amount) }], occurredAt: town.ago(0) });
  const confirm = (breach: string) => makes(zara, `POST /breaches/${breach}/confirmation`);
  await confirm(await report(heap, 120));
  await town.refuses('DeniedByProtocol', kim, 'POST /sales', { to: alder, lines: [{ lot: heap, quantity: kg(9) }] });
  /** Returns the lot of iron that was sorted out of the copper. */
  async function sortOutIron() {
    const inputs = [{ lot: await town.lot(copper, 10, { custodian: town.loom }), quantity: kg(10) }];
    await does(kim, 'POST /runs', { facility: town.loom, inputs, outputs: [{ material: iron, quantity: kg(10) }] });
    const { rows } = await town.reads<{ rows: { key: string; madeOf: unknown }[] }>(kim, `/lots?material=${iron}`);
    return rows.find(({ madeOf }) => madeOf)!.key;
  }
  return Object.assign(town, { copper, iron, heap, alder, birch, clause, report, confirm, sortOutIron });
}

export type CopperTown = Awaited<ReturnType<typeof playCopperMonth>>;
