// Disclosures at the edge: what a reader has on record today is remembered for today.
import { expect, test } from '@jest/globals';
import { ServiceModule } from '#service.module.ts';
import { bindingsOf } from '#http';
import type { Viewer } from '#kernel';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { catalogue } from '#registry.ts';
import { executorOver, SteeredClock } from '../runtime/service.ts';
import { replaced } from '../../support/faulty-log.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import { until } from '../../support/until.ts';

test('a read being recorded as midnight passes is recorded again on the new day', async () => {
  const clock = new SteeredClock('2026-06-21T23:59:59.000Z');
  const log = new MemoryLog({ clock });
  let held = 0;
  let write = (): void => undefined;
  const gate = new Promise<void>((resolve) => (write = resolve));
  const slow = replaced(log, {
    async append(request) {
      held += 1;
      await gate;
      return log.append(request);
    },
  });
  const disclosures = new Disclosures(
    executorOver(slow, { catalogue, bindings: bindingsOf(ServiceModule), clock }),
    clock,
  );
  const auditor: Viewer = { person: 'anke', linked: true, member: true, roles: ['member', 'auditor'], parties: [] };
  const late = disclosures.record(auditor, 'log');
  await until(() => held === 1);
  clock.pass(2_000);
  const early = disclosures.record(auditor, 'claim', ['mara']);
  await until(() => held === 2);
  write();
  await Promise.all([late, early]);
  await disclosures.record(auditor, 'log');
  const ofDay = (day: string) =>
    log.readStream(`disclosure-anke-${day}`).map(({ data }) => (data as { matter: string }).matter);
  expect([ofDay('2026-06-21'), ofDay('2026-06-22')]).toEqual([['log'], ['claim', 'log']]);
});
