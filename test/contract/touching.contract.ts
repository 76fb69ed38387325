// One append over many streams: their folds see its events in log order, and guards count them.
import { describe, expect, test } from '@jest/globals';
import { InvalidAppend, readStreamHistory, RevisionConflict, type EventLog, type Guard } from '#event-log';
import type { Subject } from './event-log.contract.ts';
import type { Capability } from './harness.ts';
import { movement, request, settled } from './requests.ts';

const seen = (log: EventLog, stream: string): Guard => ({
  stream,
  revision: log.streamHead(stream)?.inEffect ?? 'none',
  touchedAt: log.touchedAt(stream),
});
const positionsIn = (log: EventLog, stream: string) =>
  [...readStreamHistory(log, stream)].filter((event) => !event.void).map(({ position }) => position);

export function touching(subject: Subject, capabilities: readonly Capability[]): void {
  describe('touches', () => {
    test('are read in log order among a stream’s own events, even after a restart, and do not change its revisions', async () => {
      const changed = new Set<string | undefined>();
      subject.log.onChange((stream) => changed.add(stream));
      await subject.log.append(request({ stream: 'heap' }));
      const split = movement(seen(subject.log, 'heap'), seen(subject.log, 'part'));
      expect(await subject.log.append(split)).toEqual(await subject.log.append(split));
      expect(changed).toContain('part');
      await subject.log.append(request({ stream: 'heap', expected: 0, guards: [seen(subject.log, 'heap')] }));
      const log = await subject.reopen();
      expect([positionsIn(log, 'heap'), positionsIn(log, 'part')]).toEqual([[2, 4, 6], [5]]);
      expect(log.readStream('heap').map(({ revision }) => revision)).toEqual([0, 1]);
      for (const bound of [{ limit: 2 }, { upTo: 5 }])
        expect(log.readStream('heap', { touchedAfter: 0, ...bound })).toMatchObject([{ position: 2 }, { position: 4 }]);
      expect(log.streamHead('part')).toBeUndefined();
      await expect(log.append(request({ stream: 'part', guards: [seen(log, 'part')] }))).resolves.toMatchObject({
        revision: 0,
      });
    });

    test('make every append that has not seen them fail, and a failed append touches nothing', async () => {
      const { log } = subject;
      const stale = seen(log, 'heap');
      const { lastPosition } = await log.append(movement(stale));
      for (const late of [
        movement(seen(log, 'other'), stale),
        request({ guards: [stale] }),
        request({ stream: 'heap' }),
      ]) {
        expect(await settled(log.append(late))).toMatchObject({
          name: 'RevisionConflict',
          kind: 'touch',
          stream: 'heap',
          actual: lastPosition,
        });
      }
      expect([positionsIn(log, 'heap'), positionsIn(log, 'other')]).toEqual([[lastPosition], []]);
    });

    test('are refused for a stream that the append is not guarded on', async () => {
      await expect(subject.log.append({ ...movement(seen(subject.log, 'heap')), guards: [] })).rejects.toThrow(
        InvalidAppend,
      );
    });

    test('let exactly one of several racing appends claim a stream', async () => {
      const { log, under } = subject;
      const other = capabilities.includes('openReplica') ? ((await under.openReplica?.()) as EventLog) : log;
      const guard = seen(log, 'heap');
      const outcomes = await Promise.all(
        [log, other, log, other].map((replica) => settled(replica.append(movement(guard)))),
      );
      expect(outcomes.filter((outcome) => outcome instanceof RevisionConflict)).toHaveLength(3);
      expect(positionsIn(log, 'heap')).toHaveLength(1);
      expect(positionsIn(other, 'heap')).toEqual(positionsIn(log, 'heap'));
    });
  });
}
