// How long the first alert takes to leave, from the request that raises the alarm, while the service is busy.
import { randomBytes, randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { ALARM_KINDS } from '#defence/incidents';
import { derivedId, instantOf, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { openStores } from '#app/stores.ts';
import { smtpServer } from '../support/smtp-server.ts';
import { done } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';
import { until } from '../support/until.ts';
import { type BenchOptions, type Emit, sized, SMALLEST, stated } from './harness.ts';
import { configOf, filledStore, issuerOf, newDirectory, startProduct, Voters } from './product.ts';
import { keepStore, TOWN } from './stores.ts';

/** Each is owed a letter about a vote. Half of these letters may go out before the last alarm. */
const MEMBERS = 2_000;
const WAITING = 1_000;

async function foundTown(data: string): Promise<TestTown> {
  const product = await startProduct(data);
  const issuer = issuerOf(data);
  const founderToken = () => issuer.firstFounderToken(instantOf(Date.now() + 86_400_000));
  const rules = { reading: { seconds: 0 }, voting: { days: 1 } };
  const town = await TestTown.found({ url: `http://127.0.0.1:${product.port}`, founderToken }, rules);
  await product.stop();
  return town;
}

async function addMembers(data: string): Promise<void> {
  const stores = await openStores(configOf(data));
  const put = (stream: string, ...events: readonly Event[]) =>
    stores.log.append({
      stream,
      expected: 'none',
      events: events.map((event) => catalogue.encode(event)),
      guards: [],
      commandId: randomUUID(),
      attempt: 0,
      metadata: { actor: 'system' },
    });
  const texts = Array.from({ length: MEMBERS }, (_, n) => ({ person: randomUUID(), text: `p${n}@quay.example` }));
  const addresses = stores.secrets.sealAll(texts);
  for (let from = 0; from < MEMBERS; from += 250) {
    const appends = texts.slice(from, from + 250).flatMap(({ person }, n) => {
      const of = { person, contact: derivedId(person) };
      const entered = { ...of, address: addresses[from + n], until: '2999-01-01T00:00:00.000Z' };
      return [
        put(`member-${person}`, { type: 'MemberAdmitted', data: { person, roles: ['member'], as: 'admitted' } }),
        put(`contact-${person}`, { type: 'ContactEntered', data: entered }, { type: 'ContactConfirmed', data: of }),
      ];
    });
    await Promise.all(appends);
  }
  await stores.close();
}

/** The receiver is a webhook, because push messages cannot go to loopback. */
async function startWithSiren(data: string, variables: object, waitsUntilReady = true) {
  const siren = createServer((_request, response) => response.end()).listen(0, '127.0.0.1');
  await once(siren, 'listening');
  const secret = `whsec_${randomBytes(32).toString('base64')}`;
  const settings = {
    ...variables,
    BIOLITHIC_WEBHOOKS: `http://127.0.0.1:${(siren.address() as AddressInfo).port}/#secret=${secret}&only=alarm`,
  };
  // The product takes its variables from this process.
  Object.assign(process.env, settings);
  const product = await startProduct(data, { waitsUntilReady });
  for (const name of Object.keys(settings)) delete process.env[name];
  return { product, siren };
}

/** The time from the request to the webhook, in ms. The first alarm also loads the libraries. */
async function timeAlarm(url: string, token: string, kind: string, siren: Server): Promise<number> {
  const began = performance.now();
  const rung = once(siren, 'request').then(() => performance.now() - began);
  await done(url, 'POST', '/incidents', { token, body: { kind } });
  return rung;
}

export async function firstAlert(emit: Emit): Promise<void> {
  const data = newDirectory();
  const founded = await foundTown(data);
  await addMembers(data);
  const mail = await smtpServer();
  const { product, siren } = await startWithSiren(data, {
    BIOLITHIC_MAIL: `smtp://127.0.0.1:${mail.port}?from=town@quay.example`,
  });

  const town = founded.at(`http://127.0.0.1:${product.port}`);
  await town.proposal('lamps-out', []);
  await until(() => mail.taken.length > 0, 'the first letter');
  const times: number[] = [];
  for (const kind of ALARM_KINDS) {
    const time = await timeAlarm(town.url, town.zara.token, kind, siren);
    if (MEMBERS - mail.taken.length >= WAITING) times.push(time);
  }
  await product.stop();
  await mail.close();
  siren.close();
  if (times.length === 0) throw new Error('the letters were gone before the first alert');
  emit(
    stated('defence/first-alert', 'ms', Math.max(...times), times.length, ['at most', 1_000]),
    'The slowest alarm, while a thousand letters wait',
  );
}

/** The first alarm is raised as soon as the service listens, and the others as the build goes on. */
export async function firstAlertDuringBuild({ quick, keep }: BenchOptions, emit: Emit): Promise<void> {
  const events = quick ? 100_000 : 1_000_000;
  const data = await keepStore(`unbuilt-${events}`, () => filledStore({ ...TOWN, events }), keep);
  const token = (await Voters.of(data, 1)).token(0);
  const { product, siren } = await startWithSiren(data, {}, false);
  const url = `http://127.0.0.1:${product.port}`;
  const times: number[] = [];
  for (const kind of ALARM_KINDS) {
    times.push(await timeAlarm(url, token, kind, siren));
    await sleep(sized(events / 200, 0));
  }
  const report = await (await fetch(`${url}/health/ready`)).text();
  await product.stop();
  siren.close();
  if (!report.includes('building') && !process.env[SMALLEST])
    throw new Error('the views were built before the last alarm');
  emit(
    stated('defence/first-alert-during-build', 'ms', Math.max(...times), times.length, ['at most', 2_000]),
    `The slowest alarm, while all views of ${events} events are built`,
  );
}
