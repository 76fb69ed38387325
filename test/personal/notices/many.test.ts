// A town is told of a vote: few events for many letters, and everybody once, also where the service stops in the middle of it.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { ContactEvent, MembershipEvent } from '#community';
import { derivedId, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { journey } from '../../support/journey.ts';
import { spawnTestService, startTestService, type ServiceHere } from '../../support/service.ts';
import { smtpServer, type SmtpServer } from '../../support/smtp-server.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { TestTown } from '../../support/town.ts';
import { until } from '../../support/until.ts';
import { THOROUGH } from '../../support/thorough.ts';

journey();

const PEOPLE = THOROUGH ? 600 : 350;
const data = temporaryDirectory();
let server: SmtpServer;
let town: TestTown;
beforeAll(async () => {
  server = await smtpServer();
});
afterAll(async () => {
  await server.close();
  data.remove();
});

const options = () => ({ data: data.path, argv: ['--mail', `smtp://127.0.0.1:${server.port}?from=town@quay.example`] });
const open = (): Promise<ServiceHere> => startTestService(options());
/** Letters that tell of an opened vote: to whom, and under which id. */
const told = (after = 0) =>
  server.taken.slice(after).flatMap(({ to, message }) => {
    const id = /^Message-ID: <(vote-opens-.*)@/m.exec(message)?.[1];
    return id === undefined ? [] : [{ to, id }];
  });

/** Members with an address, as they would be on record after some years. */
async function settle({ service: { stores } }: ServiceHere): Promise<void> {
  const put = (stream: string, events: readonly Event[]) =>
    stores.log.append({
      stream,
      expected: 'none',
      events: events.map((event) => catalogue.encode(event)),
      guards: [],
      commandId: randomUUID(),
      attempt: 0,
      metadata: { actor: 'system', body: '' },
    });
  await Promise.all(
    Array.from({ length: PEOPLE }, (_, n) => {
      const person = derivedId(randomUUID());
      const address = stores.secrets.seal(person, `p${n}@quay.example`);
      const member: MembershipEvent = { type: 'MemberAdmitted', data: { person, roles: ['member'], as: 'admitted' } };
      const contact: ContactEvent[] = [
        {
          type: 'ContactEntered',
          data: { person, contact: derivedId(person), address, until: '2999-01-01T00:00:00.000Z' },
        },
        { type: 'ContactConfirmed', data: { person, contact: derivedId(person) } },
      ];
      return Promise.all([put(`member-${person}`, [member]), put(`contact-${person}`, contact)]);
    }),
  );
}

test('a large roll is notified by one obligation, a few letters at a time', async () => {
  let service = await open();
  town = await TestTown.found(service, { reading: { seconds: 0 }, voting: { days: 1 } });
  await settle(service);
  await town.proposal('lamps-out', []);
  await until(() => server.taken.length > 50);
  await service.close();
  expect(told().length).toBeLessThan(PEOPLE);
  service = await open();
  await until(() => server.taken.length >= PEOPLE);
  const sent = () =>
    service.service.stores.log.readAll(0, 100_000).filter(({ type }) => type === 'notices.notices-sent.v1');
  await until(() => sent().some((event) => (event.data as { rest: readonly unknown[] }).rest.length === 0));
  expect(new Set(told().map(({ to }) => to)).size).toBe(PEOPLE);
  expect(told()).toHaveLength(PEOPLE);
  expect(sent().length).toBeLessThanOrEqual(5);
  await service.close();
});

test('after a kill in the middle of sending, nobody is left out, and few get a duplicate', async () => {
  const before = server.taken.length;
  const killed = await spawnTestService(options());
  await town.at(killed.url).proposal('lamps-on', []);
  await until(() => server.taken.length - before > 260);
  await killed.stop('SIGKILL');
  const service = await startTestService(options());
  await until(
    () => server.taken.length - before >= PEOPLE && new Set(told(before).map(({ to }) => to)).size === PEOPLE,
  );
  const again = told(before).length - PEOPLE;
  expect(again).toBeLessThanOrEqual(250);
  // A mailbox can tell: it is the same letter.
  expect(new Set(told(before).map(({ id }) => id)).size).toBe(PEOPLE);
  await service.close();
});
