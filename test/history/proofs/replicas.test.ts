// Replicas of one cluster sign the same checkpoints, and one that is behind does not alarm a witness.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { parsePublicKey, verifyCheckpoint, connectToRemoteLog, witnessLog } from '#history/proofs';
import { Replicas } from '../../support/replicas.ts';
import type { ServiceHere } from '../../support/service.ts';
import { done } from '../../support/requests.ts';
import { TestTown } from '../../support/town.ts';

let replicas: Replicas;
beforeAll(async () => {
  replicas = await Replicas.start();
});
afterAll(() => replicas.close());

test('a replica that is behind catches up to prove that it has the same history', async () => {
  const [first, second] = replicas.services as [ServiceHere, ServiceHere];
  const town = await TestTown.found(first);
  await replicas.settle();
  const key = parsePublicKey((await done(second.url, 'GET', '/record/key')).body['key'] as string);
  const ahead = connectToRemoteLog(first.url);
  const behind = connectToRemoteLog(second.url);
  const path = `/record/checkpoint?asOf=${replicas.head}`;
  expect((await done(second.url, 'GET', path)).body).toEqual((await done(first.url, 'GET', path)).body);

  let old = '';
  await replicas.whileDeaf(1, async () => {
    await town.party('external', 'Meridian');
    old = await behind.checkpoint();
  });
  await town.party('facility', 'Loom');
  const kept = verifyCheckpoint(await ahead.checkpoint(), key);
  expect(await witnessLog({ ...behind, checkpoint: async () => old }, key, kept)).toMatchObject({ verdict: 'lagging' });
});
