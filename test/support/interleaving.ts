// Runs concurrent writers against a service, in an order that a seed decides.
//
// Only one writer runs at a time. It is paused between deciding and appending, which is where races happen: by the
// time it goes on, the others may have changed what it read.
import * as fc from 'fast-check';
import { jest } from '@jest/globals';
import { RevisionConflict } from '#event-log';
import { instantOf, SYSTEM_ACTOR } from '#kernel';
import type { Service } from '#app/service.ts';

/** Returns how many appends lost a race, and had to be decided again. */
export async function interleave(service: Service, seed: number, writers: number, acts: (() => Promise<void>)[]) {
  const { log, clock } = service.stores;
  const append = log.append.bind(log);
  const paused: (() => void)[] = [];
  let turn = Promise.withResolvers<void>();
  let conflicts = 0;

  const mocks = [
    // Each writer acts like a replica of its own, and does not queue behind a paused one.
    jest
      .spyOn(service.executor['queues'], 'run')
      .mockImplementation((_: string, task: () => Promise<unknown>) => task()),
    jest.spyOn(log, 'append').mockImplementation(async (request: Parameters<typeof append>[0]) => {
      if (request.metadata.actor === SYSTEM_ACTOR) return append(request);
      await new Promise<void>((resume) => {
        paused.push(resume);
        turn.resolve();
      });
      return append(request).catch((error) => {
        if (error instanceof RevisionConflict) conflicts += 1;
        throw error;
      });
    }),
  ];

  try {
    const [dice] = await fc.sample(fc.iterator(fc.noBias(fc.nat()), { minLength: Infinity }), { seed, numRuns: 1 });
    const waiting = [...acts];
    while (waiting.length + paused.length > 0) {
      const before = log.head().position;
      turn = Promise.withResolvers();
      const [resume] = paused.splice(dice!.next().value! % (waiting.length > 0 ? writers : paused.length), 1);
      if (resume) resume();
      else
        waiting.shift()!().then(
          () => turn.resolve(),
          (error) => turn.reject(error),
        );
      await turn.promise;
      // Obligations are carried out between turns.
      if (log.head().position > before) await service.passTime(instantOf(clock.now()));
    }
    return conflicts;
  } finally {
    for (const one of mocks) one.mockRestore();
  }
}
