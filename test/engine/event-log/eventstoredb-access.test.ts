// Certificates, passwords and rights: the log names the one that is wrong, and is not ready while it cannot write.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { writeFileSync } from 'node:fs';
import { isNamespaceEmpty, type EventStoreDbLog } from '#engine/event-log/eventstoredb';
import { certificateFor } from '../../support/certificate.ts';
import { TestServer } from '../../support/eventstoredb-server/index.ts';
import { testCertificate } from '../../support/eventstoredb-server/tls.ts';
import { until } from '../../support/until.ts';
import { Place, request, settled } from './eventstoredb-place.ts';

const ADA = { username: 'ada', password: 'p@ss:word' };

let place: Place;
let authority: string;

beforeEach(async () => {
  place = await Place.make({ tls: testCertificate, credentials: ADA });
  authority = place.copyOf('authority.pem');
  writeFileSync(authority, testCertificate.certificate);
});
afterEach(() => place.dispose());

const trusting = (file = authority) => ({
  connectionString: `${place.server.connectionString}&tlsCAFile=${encodeURIComponent(file)}`,
});

async function expectRefused(log: EventStoreDbLog, reason: RegExp): Promise<void> {
  const refusal = expect.stringMatching(reason);
  expect(await settled(log.append(request()))).toMatchObject({ outcome: 'none', message: refusal });
  expect(log.status()).toMatchObject({ state: 'unavailable', reason: refusal });
}

async function expectRecovery(log: EventStoreDbLog): Promise<void> {
  await until(() => log.status().state === 'ok', 'the log to recover');
  expect(await log.append(request())).toMatchObject({ firstPosition: 2 });
}

test.each([1, 2])('an untrusted certificate is named, with %d node(s) in the connection string', async (nodes) => {
  const hosts = Array.from({ length: nodes }, () => `127.0.0.1:${place.server.port}`);
  const untrusting = { connectionString: `esdb://${hosts.join()}?tls=true` };
  const reason = /certificate is not trusted \(self-signed certificate\).*tlsCAFile/;
  await expect(place.open('ada', untrusting)).rejects.toThrow(reason);
  await (await place.open('ada', trusting())).shutdown();
  const log = await place.open('ada', untrusting);
  await until(() => reason.test(log.status().reason ?? ''), 'the cause to be named');
});

test('a trusted certificate must also be valid for the IP address that is asked for', async () => {
  const { cert, key } = certificateFor('other.example');
  writeFileSync(authority, cert);
  const server = await TestServer.start({ tls: { certificate: cert, key } });
  const asked = isNamespaceEmpty(`esdb://127.0.0.1:${server.port}?tlsCAFile=${encodeURIComponent(authority)}`, 'grove');
  await expect(asked.finally(() => server.stop())).rejects.toThrow(/certificate is not trusted.*127\.0\.0\.1/);
});

test.each([1, 2])('a mismatch of TLS gets a hint either way, with %d node(s)', async (nodes) => {
  const read = (server: TestServer, tls: boolean) => {
    const hosts = Array.from({ length: nodes }, () => `127.0.0.1:${server.port}`);
    return isNamespaceEmpty(`esdb://${hosts.join()}?tls=${tls}`, 'grove');
  };
  await expect(read(place.server, false)).rejects.toThrow(/uses TLS.*(remove|must not say) tls=false/);
  const insecure = await TestServer.start();
  await expect(read(insecure, true).finally(() => insecure.stop())).rejects.toThrow(/without TLS.*add tls=false/);
});

test('a CA file that is missing or holds no certificate is named', async () => {
  await expect(place.open('ada', trusting(place.copyOf('gone.pem')))).rejects.toThrow(
    /tlsCAFile.*a file that does not exist/,
  );
  writeFileSync(authority, 'Not found');
  await expect(place.open('ada', trusting())).rejects.toThrow('is not a PEM file');
});

test('a changed password is named, at the start and while the subscription is still open', async () => {
  const log = await place.open('ada', trusting());
  place.server.accounts.passwords.set('ada', 'another');
  await until(() => log.status().state === 'unavailable', 'the log to notice');
  await expectRefused(log, /does not accept the user name or password/);
  await expect(place.open('ben', trusting())).rejects.toThrow('does not accept the user name or password');
  place.server.accounts.passwords.set('ada', ADA.password);
  await expectRecovery(log);
});

test('a log that starts without the right to write is not ready, until it is granted', async () => {
  await (await place.open('ada', trusting())).shutdown();
  place.server.fault({ deniesWrites: '' });
  await expect(place.open('ben', trusting())).rejects.toThrow('may not write to grove');
  const log = await place.open('ada', trusting());
  await expectRefused(log, /may not write to and read grove-clock/);
  place.server.fault({ deniesWrites: null });
  await expectRecovery(log);
});

test('a revoked right to write is named, and the log finds out without writing when it is back', async () => {
  const log = await place.open('ada', trusting());
  place.server.fault({ deniesWrites: 'grove.' });
  await expectRefused(log, /may not write to grove\.note-/);
  const tries = place.server.counts.append;
  await until(() => place.server.counts.append > tries + 1, 'two more tries');
  expect(log.status().state).toBe('unavailable');
  const { end } = place.server.store;
  place.server.fault({ deniesWrites: null });
  await until(() => log.status().state === 'ok', 'the log to recover');
  expect(place.server.store.end).toBe(end);
  await expectRecovery(log);
});

test.each(['after', 'before'])('a group that the user joins %s a denied append counts at once', async (when) => {
  const log = await place.open('ada', trusting());
  place.server.store.writeMetadata('grove.lot-1', { $acl: { $w: ['yard'] } });
  const append = () => log.append(request({ stream: 'lot-1' }));
  if (when === 'after') await expect(append()).rejects.toThrow('may not write to grove.lot-1');
  place.server.accounts.groups.set('ada', ['yard']);
  await until(() => log.status().state === 'ok', 'the log to be ready');
  expect(await append()).toMatchObject({ firstPosition: 2 });

  const ownCalls = place.server.counts.append;
  for (let expected = 0; expected < 5; expected++) await log.append(request({ stream: 'lot-1', expected }));
  expect(place.server.counts.append - ownCalls).toBeLessThan(5);
});

test('appends that share the call with a denied one take effect once', async () => {
  const log = await place.open('ada', trusting());
  place.server.fault({ deniesWrites: 'grove.lot-2', delay: 100 });
  const outcomes = await Promise.allSettled([1, 2, 3].map((n) => log.append(request({ stream: `lot-${n}` }))));
  expect(outcomes.map(({ status }) => status)).toEqual(['fulfilled', 'rejected', 'fulfilled']);
  expect(log.head().position).toBe(3);
});
