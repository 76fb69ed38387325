// Rehearsals: what a command would come to is what it comes to, and asking leaves nothing behind.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { commandIdOfRequest, Rejection } from '#kernel';
import type { CommandExecutor, Submission } from '#runtime';
import { MemoryLog } from '../../support/memory-log.ts';
import { executorOver } from './service.ts';
import {
  CastVote,
  ClosePoll,
  ForbidHandover,
  HandOver,
  make,
  OpenPoll,
  PermitHandover,
  PinNote,
  WriteLetter,
} from './village.ts';

const PAST = '2020-06-21T12:00:00.000Z';
const poll = fc.constantFrom('p', 'q');
const command = fc.oneof(
  poll.map((one) => make(OpenPoll, { poll: one, closesAt: PAST })),
  poll.map((one) => make(ClosePoll, { poll: one })),
  fc.tuple(poll, fc.constantFrom('yes', 'no')).map(([one, choice]) => make(CastVote, { poll: one, choice })),
  fc.constantFrom(make(ForbidHandover, {}), make(PermitHandover, {})),
  fc.constantFrom('mill', 'inn').map((to) => make(HandOver, { parcel: 'x', to })),
  fc.constant(make(PinNote, { board: 'b', text: 'hello' })),
);
const asked = fc.record({
  command,
  actor: fc.constantFrom('zara', 'ines'),
  key: fc.constantFrom('1', '2', '3', '4', '5', '6', '7', '8'),
});

const told = async (executor: CommandExecutor, submission: Submission) => {
  const { events, rejection, doneAt } = await executor.rehearse(submission).catch((error: unknown) => {
    if (error instanceof Rejection) return { events: [], rejection: error, doneAt: undefined };
    throw error;
  });
  return {
    refused: rejection?.name,
    events: rejection ? [] : events.map(({ type, data }) => ({ type, data })),
    again: doneAt !== undefined,
  };
};

test('a dry run predicts the command’s real result after any history, and appends nothing', async () => {
  await fc.assert(
    fc.property(fc.array(asked, { maxLength: 12 }), async (history) => {
      const log = new MemoryLog();
      const executor = executorOver(log);
      for (const { command: one, actor, key } of history) {
        const submission = { command: one, actor, commandId: commandIdOfRequest(actor, key) };
        const before = log.head().position;
        const foretold = await told(executor, submission);
        expect(log.head().position).toBe(before);
        const done = await executor.execute(submission).then(
          ({ events, position }) => ({
            refused: undefined,
            events: events.map(({ type, data }) => ({ type, data })),
            again: position <= before,
          }),
          (error: Error) => ({ refused: error.name, events: [], again: false }),
        );
        expect(foretold).toEqual(done);
      }
    }),
    { numRuns: 60 },
  );
});

test('a dry run reports the record that a refusal would leave, and who could see it', async () => {
  const executor = executorOver(new MemoryLog());
  const ask = (one: object, key: string) => ({
    command: one,
    actor: 'zara',
    commandId: commandIdOfRequest('zara', key),
  });
  await executor.execute(ask(make(ForbidHandover, {}), 'forbid'));
  const handover = ask(make(HandOver, { parcel: 'x', to: 'mill' }), 'hand over');
  expect(await executor.rehearse(handover)).toMatchObject({
    position: 2,
    rejection: { name: 'VillageForbidden' },
    events: [{ type: 'HandoverRefused', audience: ['community'] }],
  });
  await expect(executor.execute(handover)).rejects.toMatchObject({ name: 'VillageForbidden', recordedAt: 3 });
});

test('a dry run reports an append that is too large, and a failed precondition', async () => {
  const executor = executorOver(new MemoryLog());
  const large = {
    command: make(WriteLetter, { text: 'x'.repeat(1_000_000) }),
    actor: 'zara',
    commandId: commandIdOfRequest('zara', 'k'),
  };
  expect(await executor.rehearse(large)).toMatchObject({ rejection: { name: 'CommandTooLarge' }, events: [] });
  const pin = {
    command: make(PinNote, { board: 'b', text: 'hello' }),
    actor: 'zara',
    commandId: commandIdOfRequest('zara', 'pin'),
  };
  await executor.execute(pin);
  const again = { ...pin, commandId: commandIdOfRequest('zara', 'again'), ifPosition: 1 };
  expect(await executor.rehearse(again)).toMatchObject({ rejection: { name: 'StreamChanged' } });
});
