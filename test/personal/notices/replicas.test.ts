// Two replicas of the service on one EventStoreDB, both with the same mail server: everybody is told once.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { TestServer } from '../../support/eventstoredb-server/index.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import type { Townsperson } from '../../support/person.ts';
import { done } from '../../support/requests.ts';
import { TestTown } from '../../support/town.ts';
import { until } from '../../support/until.ts';

const directory = temporaryDirectory();
let server: TestServer;
let mail: SmtpServer;
let replicas: readonly ServiceHere[] = [];

beforeAll(async () => {
  [server, mail] = await Promise.all([TestServer.start(), smtpServer()]);
  const replica = (name: string): Promise<ServiceHere> =>
    startTestService({
      data: join(directory.path, name),
      argv: [
        '--event-log',
        server.connectionString,
        '--shared',
        '--secrets',
        join(directory.path, 'secrets'),
        '--evidence',
        join(directory.path, 'evidence'),
        '--mail',
        `smtp://127.0.0.1:${mail.port}?from=town@quay.example`,
      ],
    });
  replicas = [await replica('one'), await replica('two')];
});
afterAll(async () => {
  for (const replica of replicas) await replica.close();
  await mail?.close();
  await server?.stop();
  directory.remove();
});

test('each notice is sent once, by whichever replica', async () => {
  const [one, two] = replicas as [ServiceHere, ServiceHere];
  const town = await TestTown.found(one, { reading: { seconds: 0 }, voting: { days: 1 } });
  const lettersTo = (to: string) => mail.taken.filter((letter) => letter.to === to).map(({ message }) => message);
  const people: readonly (readonly [Townsperson, string])[] = [
    [town.zara, 'zara@quay.example'],
    [town.oren, 'oren@quay.example'],
    [town.iva, 'iva@quay.example'],
  ];
  for (const [{ token }, address] of people) {
    await done(two.url, 'PUT', '/my-page/contact', { token, body: { address } });
    await until(() => lettersTo(address).length > 0);
    const code = /: ([0-9a-f]{12})$/m.exec(lettersTo(address)[0] ?? '')?.[1];
    await done(one.url, 'POST', '/my-page/contact/confirmation', { token, body: { code } });
  }
  for (const name of ['first', 'second']) await town.proposal(name, []);
  const opened = (address: string) =>
    lettersTo(address).flatMap((message) => /^Message-ID: <(vote-opens-.*)@/m.exec(message)?.[1] ?? []);
  await until(() => people.every(([, address]) => opened(address).length >= 2));
  // What is owed is written in order: when this has come, nothing from before is left to be sent.
  await done(one.url, 'PUT', '/my-page/contact', { token: town.zara.token, body: { address: 'last@quay.example' } });
  await until(() => lettersTo('last@quay.example').length > 0);
  for (const [, address] of people) expect([opened(address).length, new Set(opened(address)).size]).toEqual([2, 2]);
});
