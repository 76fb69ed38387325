// Committed events reach a host's handlers and sagas on Nest's EventBus.
import { existsSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { Injectable } from '@nestjs/common';
import { CommandBus, CqrsModule, EventBus, EventsHandler, ofType, QueryBus, Saga } from '@nestjs/cqrs';
import { map, type Observable } from 'rxjs';
import { Read } from '#app/library/index.ts';
import { Call, eventClassOf } from '#app/library/parts.ts';
import { findLockHolder } from '#event-log';
import { ViewKeeping } from '#http';
import { ClockWatch } from '#runtime';
import {
  createHost,
  PartyRegistered,
  RegisterMaterial,
  startHost,
  type Host,
  type HostOptions,
  type PartyEvent,
} from '../../support/host.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../../support/temporary.ts';
import type { TestTown } from '../../support/town.ts';
import { until } from '../../support/until.ts';

let directory: TemporaryDirectory;
let host: Host | undefined;
let town: TestTown;

beforeEach(() => void (directory = temporaryDirectory()));
afterEach(async () => {
  await host?.app.close();
  host = undefined;
  directory.remove();
});

/** Stops the host that runs, if any, and starts another on the same data. */
async function restart(options?: HostOptions): Promise<Host> {
  await host?.app.close();
  host = await startHost(directory.path, options);
  town = host.biolithic.isFounded ? town.at(host.url) : await host.foundTown();
  return host;
}

function handlerOf(handle: (event: PartyEvent) => unknown, type = PartyRegistered) {
  @EventsHandler(type)
  class Handler {
    handle = handle;
  }
  return Handler;
}

const namesInto = (names: string[]) => handlerOf(({ data }) => names.push(data.name));

async function register(...names: string[]): Promise<void> {
  for (const name of names) await town.party('external', name);
  await host?.biolithic.eventsHandled();
}

const positionFile = (): string => join(directory.path, 'event-bus.json');

test('a handler gets an instance of the event’s class, with what the feed has', async () => {
  const seen: PartyEvent[] = [];
  await restart({ providers: [handlerOf((event) => seen.push(event))] });
  await register('Meridian');
  const [event] = seen;
  expect(event).toBeInstanceOf(PartyRegistered);
  const feed = await town.zara.reads(`/events?after=${Number(event?.position) - 1}&limit=1`);
  expect(seen.map((one) => ({ ...one }))).toEqual([JSON.parse(feed.text)]);
});

test('events come in the order of the log, each when the handlers of the one before have finished', async () => {
  const steps: string[] = [];
  const slow = handlerOf(async ({ position }) => {
    steps.push(`begin ${position}`);
    await sleep(position % 3);
    steps.push(`end ${position}`);
  });
  const { biolithic } = await restart({ providers: [slow] });
  const sent = Array.from({ length: 40 }, (_, n) =>
    town.does(town.zara, 'POST /parties', { kind: 'external', name: `Party ${n}` }),
  );
  const positions = (await Promise.all(sent)).map(({ body }) => Number(body['position'])).toSorted((a, b) => a - b);
  await biolithic.eventsHandled();
  expect(steps).toEqual(positions.flatMap((position) => [`begin ${position}`, `end ${position}`]));
});

test('a handler gets only what every member may read', async () => {
  const seen: string[] = [];
  const types = ['PersonLinked', 'TokenMinted', 'MemberAdmitted'];
  const { log } = await restart({
    providers: types.map((type) => handlerOf(() => seen.push(type), eventClassOf(type))),
  });
  await town.does(town.zara, 'POST /tokens', {});
  await register();
  expect(log.readAll(0).map(({ type }) => type)).toContainEqual(expect.stringContaining('token-minted'));
  expect(seen).toContain('MemberAdmitted');
  expect(seen).not.toContain('TokenMinted');
});

test('a first start begins at the head, later ones where the last left off, and a rebuild publishes nothing', async () => {
  const names: string[] = [];
  const providers = [namesInto(names)];
  await restart();
  await register('Before any handler');
  expect(existsSync(positionFile())).toBe(false);

  await restart({ providers });
  await register('While it ran');
  await restart();
  await register('While it was down', 'Also then');
  const { app } = await restart({ providers });
  await app.get(ViewKeeping).rebuild(['community']);
  await register('After');
  expect(names).toEqual(['While it ran', 'While it was down', 'Also then', 'After']);
});

test('stopping lets the current event finish before the host’s providers close, and keeps the rest for later', async () => {
  const steps: string[] = [];
  const gate = Promise.withResolvers<void>();
  @Injectable()
  class Database {
    onModuleDestroy = () => steps.push('closed');
  }
  const waits = handlerOf(async ({ data }) => {
    steps.push(`begin ${data.name}`);
    await gate.promise;
    steps.push(`end ${data.name}`);
  });
  const { app } = await restart({ providers: [Database, waits] });
  await town.party('external', 'First');
  await town.party('external', 'Second');
  await until(() => steps.length > 0);
  const closing = app.close();
  await sleep(20);
  gate.resolve();
  await closing;
  host = undefined;
  expect(steps).toEqual(['begin First', 'end First', 'closed']);

  const names: string[] = [];
  await restart({ providers: [namesInto(names)] });
  await register();
  expect(names).toEqual(['Second']);
});

test('a handler that throws is logged with the position, and stops nothing', async () => {
  const seen: PartyEvent[] = [];
  const throws = handlerOf(() => {
    throw new Error('at once');
  });
  const rejects = handlerOf(() => Promise.reject(new Error('later')));
  const { warnings } = await restart({ providers: [throws, rejects, handlerOf((event) => seen.push(event))] });
  await register('One', 'Two');
  expect(seen).toHaveLength(2);
  expect(warnings.filter((line) => line.includes('position'))).toEqual(
    seen.flatMap(({ position }) =>
      ['at once', 'later'].map((why) => `Handler failed on PartyRegistered at position ${position}: ${why}`),
    ),
  );
});

test('a saga goes on after it has thrown, and after its command was refused', async () => {
  @Injectable()
  class Sagas {
    @Saga()
    addMaterial = (events: Observable<PartyEvent>) =>
      events.pipe(
        ofType(PartyRegistered as new () => PartyEvent),
        map(({ data: { name }, actor, position }) => {
          if (name === 'Throws') throw new Error('a bug');
          const material = { material: name === 'Refused' ? '' : 'glass', name, productClass: 'glass' };
          return new RegisterMaterial(material, { as: actor, key: position });
        }),
      );
  }
  const { warnings } = await restart({ providers: [Sagas] });
  await register('Throws', 'Refused', 'Works');
  expect((await town.zara.reads('/materials')).body.rows).toMatchObject([{ name: 'Works' }]);
  expect(warnings.filter((line) => line.includes('position'))).toEqual([
    expect.stringMatching(/^The saga addMaterial failed on PartyRegistered at position \d+: a bug$/),
    expect.stringMatching(/^RegisterMaterial failed on PartyRegistered at position \d+: MalformedRequest/),
  ]);
});

test('a saga raises the alarm as a device, which can do nothing else, and nothing once it is revoked', async () => {
  class RaiseAlarmFromDevice extends Call {
    readonly route = 'POST /device-alarms';
  }
  let device = '';
  @Injectable()
  class Sagas {
    @Saga()
    raise = (events: Observable<PartyEvent>) =>
      events.pipe(
        ofType(PartyRegistered as new () => PartyEvent),
        map(({ data: { name }, position }) => new RaiseAlarmFromDevice({ kind: name }, { as: device, key: position })),
      );
  }
  await restart();
  const site = await town.party('facility', 'Digester');
  device = (await town.zara.posts('/devices', { site, name: 'Gate' })).body.id;
  const { commands, queries } = await restart({ providers: [Sagas] });
  await register('leak');
  expect((await town.zara.reads('/incidents')).body.rows).toMatchObject([{ by: device, facility: site }]);

  const glass = { material: 'glass', name: 'Glass', productClass: 'glass' };
  await expect(commands.execute(new RegisterMaterial(glass, { as: device }))).rejects.toThrow('NotLinked');
  await expect(queries.execute(new Read('/incidents', { as: device }))).rejects.toThrow('NotLinked');
  await town.does(town.zara, `DELETE /access-keys/${device}`);
  for (const as of [device, town.zara.id])
    await expect(commands.execute(new RaiseAlarmFromDevice({ kind: 'heat' }, { as }))).rejects.toThrow('NoSuchDevice');
});

test('a host with a CqrsModule of its own gets each event once, on its own bus', async () => {
  const names: string[] = [];
  @Injectable()
  class Listener {
    constructor(bus: EventBus) {
      bus.pipe(ofType(PartyRegistered)).subscribe(() => names.push('on the bus'));
    }
  }
  await restart({ imports: [CqrsModule.forRoot()], providers: [Listener, namesInto(names)] });
  await register('Meridian');
  expect(names).toEqual(['on the bus', 'Meridian']);
});

test('missed events wait for the last startup hook, even if an earlier one reads', async () => {
  const steps: string[] = [];
  @Injectable()
  class Seeds {
    constructor(private readonly queries: QueryBus) {}

    async onApplicationBootstrap() {
      await this.queries.execute(new Read('/materials', { as: town.zara.id }));
      await sleep(50);
      steps.push('seeded');
    }
  }
  await restart({ providers: [namesInto([])] });
  await register();
  await restart();
  await register('Missed');
  await restart({ imports: [CqrsModule], providers: [Seeds, namesInto(steps)] });
  await register();
  expect(steps).toEqual(['seeded', 'Missed']);
});

test('a command that finds the service unavailable is tried again, also after a restart, and later events wait', async () => {
  let isClockWrong = true;
  @EventsHandler(PartyRegistered)
  class AddsMaterial {
    constructor(
      private readonly commands: CommandBus,
      private readonly watch: ClockWatch,
    ) {}

    handle({ data: { name }, actor, position }: PartyEvent) {
      this.watch.resumeFrom({ at: Date.now() + (isClockWrong ? 400 * 86_400_000 : 0) });
      const material = { material: name.toLowerCase(), name, productClass: 'metal' };
      return this.commands.execute(new RegisterMaterial(material, { as: actor, key: position }));
    }
  }
  await restart({ providers: [namesInto([])] });
  await register();
  await restart();
  await register('Copper', 'Tin');
  for (let start = 0; start < 2; start += 1) {
    const { warnings } = await restart({ providers: [AddsMaterial] });
    await until(() => warnings.length > 0);
    expect(warnings).toEqual([expect.stringMatching(/^AddsMaterial waits on PartyRegistered .*ClockUntrusted/)]);
  }
  isClockWrong = false;
  await register();
  expect((await town.zara.reads('/materials')).body.rows).toMatchObject([{ name: 'Copper' }, { name: 'Tin' }]);
});

test('with publishesEvents off, nothing arrives and nothing is stored', async () => {
  const names: string[] = [];
  await restart({ options: { publishesEvents: false }, providers: [namesInto(names)] });
  await register('Meridian');
  expect(names).toEqual([]);
  expect(existsSync(positionFile())).toBe(false);
});

test('a position in another log counts for nothing, and a damaged one stops the start', async () => {
  const names: string[] = [];
  const { app } = await restart();
  await register('Old');
  writeFileSync(positionFile(), JSON.stringify({ position: 2, chain: 'of another log' }));
  await app.close();
  host = undefined;
  const second = await restart({ providers: [namesInto(names)] });
  await register('New');
  expect(names).toEqual(['New']);

  await second.app.close();
  host = undefined;
  writeFileSync(positionFile(), '{"posi');
  await expect(createHost(directory.path)).rejects.toThrow('event-bus.json is damaged');
  await until(() => findLockHolder(directory.path) === undefined);
});
