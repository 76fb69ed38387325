// SIGKILL of the whole service while it records runs over 200 lots.
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, expect, test } from '@jest/globals';
import { spawnTestService, type ServiceThere } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { done } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';
import { kg } from '../support/town-builders.ts';

const directory = temporaryDirectory();
let service: ServiceThere;

afterAll(async () => {
  await service.close();
  directory.remove();
});

test('a run that is cut off takes from all its lots or none, and counts once when it is sent again', async () => {
  service = await spawnTestService({ data: directory.path });
  const town = await TestTown.found(service);
  const { token } = await town.member('Kim', ['keeper']);
  const post = async (path: string, body: object, more = {}) =>
    (await done(service.url, 'POST', path, { token, body, ...more })).body;
  const facility = await town.party('facility', 'Loom');
  const seat = await post(
    `/parties/${facility}/invitations`,
    { scope: ['transfers'], until: new Date(Date.now() + 86_400_000) },
    { token: town.zara.token },
  );
  await post(`/invitations/${seat['invitation'] as string}/acceptance`, { code: seat['code'], name: 'Kim' });
  for (const material of ['pellets', 'silk']) await town.addsMaterial(material);
  const sack = {
    material: 'pellets',
    quantity: kg(100),
    method: 'weighed',
    owner: town.community,
    custodian: facility,
    location: 'Hall',
    provenance: 'Quay',
    model: 'segregated',
  };
  const inputs: object[] = [];
  while (inputs.length < 200) inputs.push({ lot: (await post('/lots', sack))['id'], quantity: kg(1) });
  const run = (n: number) =>
    post(
      '/runs',
      { facility, inputs, outputs: [{ material: 'silk', quantity: kg(200) }], losses: [] },
      { key: `run-${n}` },
    );

  /** How many runs the books show: every sack and the silk must say the same. */
  async function recorded(): Promise<number> {
    const { position } = await post('/places', { name: 'Marker', party: facility });
    const { body } = await done(service.url, 'GET', `/lots?limit=500&waitFor=${position as number}`, { token });
    const { pellets = [], silk = [] } = Object.groupBy(
      body['rows'] as { material: string; amount: string }[],
      ({ material }) => material,
    );
    expect(pellets.map(({ amount }) => amount)).toEqual(inputs.map(() => String(100 - silk.length)));
    return silk.length;
  }

  let acknowledged = 0;
  for (const partOfRun of [0.4, 0.8]) {
    await run(acknowledged++);
    const began = performance.now();
    await run(acknowledged++);
    const killed = sleep((performance.now() - began) * partOfRun).then(() => service.stop('SIGKILL'));
    while (await run(acknowledged).catch(() => false)) acknowledged += 1;
    await killed;
    service = await spawnTestService({ data: directory.path });
    expect([acknowledged, acknowledged + 1]).toContain(await recorded());
    await run(acknowledged++);
    expect(await recorded()).toBe(acknowledged);
  }
});
