// What a command needs done on another stream first: seats at a table, of which there are two.
import { beforeEach, expect, test } from '@jest/globals';
import {
  accept,
  acceptAfter,
  decider,
  defineRejections,
  describeEvents,
  EventCatalogue,
  commandToRun,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Event,
  type Recorded,
} from '#kernel';
import { handles, toRecordedEvent, type CommandExecutor } from '#runtime';
import { MemoryLog } from '../../support/memory-log.ts';
import { as, executorOver } from './service.ts';

class TakeSeat {
  readonly table!: string;
  readonly guest!: string;
}
class SitDown {
  readonly table!: string;
  readonly guest!: string;
}

type TableEvent = Event<'SeatTaken', { table: string; guest: string }>;
type GuestEvent = Event<'GuestSeated', { table: string; guest: string }>;
const catalogue = new EventCatalogue([
  describeEvents<TableEvent>({ SeatTaken: { wire: 'village.seat-taken.v1', visibility: 'community' } }),
  describeEvents<GuestEvent>({ GuestSeated: { wire: 'village.guest-seated.v1', visibility: 'community' } }),
]);
const rejections = defineRejections({
  VillageTableFull: [409, 'the table is full', 'A table has two seats.'],
  VillageSeated: [409, 'the guest sits already', 'A guest sits once.'],
});

const table = decider<TableEvent, readonly string[]>()({
  name: 'table',
  initial: [],
  decide: {
    TakeSeat: (command: TakeSeat, guests, { actor }: Act) =>
      actor !== SYSTEM_ACTOR || guests.length === 2 || guests.includes(command.guest)
        ? refuse(rejections.VillageTableFull())
        : accept({ type: 'SeatTaken', data: { ...command } }),
  },
  evolve: (guests, { data }: Recorded<TableEvent>) => [...guests, data.guest],
});
const guest = decider<GuestEvent, boolean>()({
  name: 'guest',
  initial: false,
  decide: {
    SitDown(command: SitDown, sits, { guests }: { readonly guests: readonly string[] } & Act) {
      if (sits) return refuse(rejections.VillageSeated());
      const seated: GuestEvent = { type: 'GuestSeated', data: { ...command } };
      return guests.includes(command.guest)
        ? accept(seated)
        : acceptAfter(
            { command: commandToRun<TakeSeat>('TakeSeat', { ...command }), orElse: rejections.VillageTableFull() },
            seated,
          );
    },
  },
  evolve: () => true,
});
const bindings = [
  handles(table, [TakeSeat], { stream: (command) => `table-${command.table}` }),
  handles(guest, [SitDown], {
    stream: (command) => `guest-${command.guest}`,
    context: (command, load) => ({ guests: load(table, `table-${command.table}`) }),
  }),
];

let log: MemoryLog;
let services: CommandExecutor[];
beforeEach(() => {
  log = new MemoryLog({ voids: true });
  services = [1, 2].map(() => executorOver(log, { catalogue, bindings }));
});
const events = () =>
  log
    .readAll(1)
    .flatMap((stored) => toRecordedEvent(catalogue, stored) ?? [])
    .map(({ type, actor, data }) => `${type} ${actor} ${(data as { guest: string }).guest}`);
const sits = (who: string, at = 0, key?: string) =>
  as(services[at] as CommandExecutor, who)(SitDown, { table: 't', guest: who }, key);

test('the service runs the preparation, and then decides the command again', async () => {
  expect(await sits('zara')).toMatchObject({ events: [{ type: 'GuestSeated' }] });
  expect(events()).toEqual(['SeatTaken system zara', 'GuestSeated zara zara']);
});

test('if the preparation fails, the command is refused with the declared rejection', async () => {
  await Promise.all([sits('zara'), sits('ines')]);
  await expect(sits('mo')).rejects.toMatchObject({ name: 'VillageTableFull' });
  expect(events().filter((event) => event.includes('mo'))).toEqual([]);
});

test('the last seat goes to one of several concurrent commands, and only once to a resend', async () => {
  await sits('zara');
  const tried = await Promise.allSettled([sits('ines', 0, 'k'), sits('ines', 1, 'k'), sits('mo', 1), sits('iva', 0)]);
  expect(events().filter((event) => event.startsWith('SeatTaken'))).toHaveLength(2);
  expect(events().filter((event) => event.startsWith('GuestSeated'))).toHaveLength(2);
  expect(tried.some(({ status }) => status === 'fulfilled')).toBe(true);
});

test('a dry run does not run the preparation', async () => {
  const command = Object.assign(new SitDown(), { table: 't', guest: 'zara' });
  const told = await services[0]?.rehearse({
    command,
    actor: 'zara',
    commandId: '00000000-0000-5000-8000-000000000009',
  });
  expect([told?.rejection, told?.events.map(({ type }) => type), events()]).toEqual([undefined, ['GuestSeated'], []]);
});
