// Two hosts on one cluster, each with the same handler and saga.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Injectable } from '@nestjs/common';
import { EventsHandler, ofType, Saga } from '@nestjs/cqrs';
import { filter, map, type Observable } from 'rxjs';
import { catalogue } from '#registry.ts';
import { Store, TestServer } from '../support/eventstoredb-server/index.ts';
import { PartyRegistered, RegisterParty, startHost, type Host, type PartyEvent } from '../support/host.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import type { TestTown } from '../support/town.ts';
import { appendVoid } from '../support/void-append.ts';

@EventsHandler(PartyRegistered)
class Names {
  readonly seen: string[] = [];

  handle({ data }: PartyEvent) {
    this.seen.push(data.name);
  }
}

/** Without the key, each replica would add a carrier: two parties may have one name. */
@Injectable()
class Sagas {
  @Saga()
  addCarrier = (events: Observable<PartyEvent>) =>
    events.pipe(
      ofType(PartyRegistered as new () => PartyEvent),
      filter(({ data }) => data.name.startsWith('Buyer')),
      map(
        ({ data, actor, position }) =>
          new RegisterParty({ kind: 'carrier', name: `Carrier of ${data.name}` }, { as: actor, key: position }),
      ),
    );
}

const directory = temporaryDirectory();
const nodes: TestServer[] = [];
const hosts: Host[] = [];
let town: TestTown;

beforeAll(async () => {
  const store = new Store();
  const shared = { shared: true, secrets: join(directory.path, 'secrets'), evidence: join(directory.path, 'evidence') };
  for (const name of ['first', 'second']) {
    const node = await TestServer.start({ store });
    nodes.push(node);
    const options = { ...shared, eventLog: node.connectionString };
    hosts.push(await startHost(join(directory.path, name), { options, providers: [Names, Sagas] }));
  }
  town = await hosts[0]!.foundTown();
});

afterAll(async () => {
  await Promise.all(hosts.map(({ app }) => app.close()));
  for (const node of nodes) await node.stop();
  directory.remove();
});

/** Twice, because a saga on one replica adds events for the other. */
async function namesSeen(pattern: RegExp): Promise<string[][]> {
  for (const { log, biolithic } of [...hosts, ...hosts]) {
    await log.catchUp();
    await biolithic.eventsHandled();
  }
  return hosts.map(({ app }) => app.get(Names).seen.filter((name) => pattern.test(name)));
}

test('a saga that runs on both takes effect once', async () => {
  const buyers = Array.from({ length: 12 }, (_, n) => `Buyer ${n}`);
  await Promise.all(buyers.map((name, n) => town.at(hosts[n % 2]!.url).party('external', name)));
  const [first = [], second] = await namesSeen(/^Carrier/);
  expect(first.toSorted()).toEqual(buyers.map((name) => `Carrier of ${name}`).toSorted());
  expect(second).toEqual(first);
  expect(hosts.flatMap(({ warnings }) => warnings)).toEqual([]);
});

test('a void event never arrives', async () => {
  const party = randomUUID();
  const event = catalogue.encode({ type: 'PartyRegistered', data: { party, kind: 'external', name: 'Dealer, void' } });
  const append = { stream: `party-${party}`, events: [event], metadata: { actor: town.zara.id } };
  await appendVoid(nodes[0]!, hosts[0]!.log, append);
  await town.party('external', 'Dealer, real');
  expect(await namesSeen(/^Dealer/)).toEqual([['Dealer, real'], ['Dealer, real']]);
});
