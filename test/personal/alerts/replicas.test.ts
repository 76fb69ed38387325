// Two replicas with the same siren: one of them rings it, also across a restart, and neither does hours later.
import { afterAll, beforeAll, beforeEach, expect, test } from '@jest/globals';
import type { AlertEvent } from '#personal/alerts/alert.ts';
import { BOTH, Replicas } from '../../support/replicas.ts';
import type { ServiceHere } from '../../support/service.ts';
import { done } from '../../support/requests.ts';
import { TestTown } from '../../support/town.ts';
import { until } from '../../support/until.ts';
import { openReceivers, type Receivers } from './receivers.ts';

let receivers: Receivers;
let siren: ReturnType<Receivers['webhook']>;
let replicas: Replicas;
let town: TestTown;

beforeAll(async () => {
  receivers = await openReceivers();
  siren = receivers.webhook('siren');
  replicas = await Replicas.start(0, ['--webhooks', siren.option]);
  town = await TestTown.found(replicas.services[0] as ServiceHere);
});
afterAll(async () => {
  await replicas.close();
  await receivers.close();
});
beforeEach(() => receivers.forget());

async function raise(kind: string): Promise<string> {
  const { body } = await done(replicas.urls[0] ?? '', 'POST', '/incidents', { token: town.zara.token, body: { kind } });
  return body['id'] as string;
}

/** Until both replicas know that nothing is left to try. */
function finished(incident: string): Promise<void> {
  const isLast = (event: AlertEvent) =>
    event.type === 'AlertSent' && event.data.subject === incident && event.data.isLast;
  return until(() => BOTH.every((one) => replicas.history(one).some((event) => isLast(event as AlertEvent))));
}

test('each alarm rings once', async () => {
  const incidents = await Promise.all(['hurt', 'heat', 'leak'].map(raise));
  await Promise.all(incidents.map(finished));
  expect([siren.ids().length, new Set(siren.ids()).size]).toEqual([3, 3]);
});

async function failsThenDown(kind: string, down: Parameters<Replicas['areDown']>[0]): Promise<void> {
  receivers.manners.set('siren', 503);
  const incident = await raise(kind);
  await until(() => siren.ids().length === 1);
  receivers.manners.clear();
  await replicas.areDown(down);
  await finished(incident);
}

test('a failed alert is retried once after a restart', async () => {
  await failsThenDown('break-in', { minutes: 1 });
  expect([siren.verified().length, new Set(siren.ids()).size]).toEqual([2, 1]);
});

test('a failed alert is not retried after an outage of several hours', async () => {
  await failsThenDown('other', { hours: 3 });
  expect(siren.ids()).toHaveLength(1);
});
