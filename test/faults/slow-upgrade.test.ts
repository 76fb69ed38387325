// A large town's ledger takes minutes to build, and the start must still finish its upgrade.
import { afterAll, expect, jest, test } from '@jest/globals';
import { countsReturnsTwice, ledgerView } from '#custody';
import { createLogger } from '#engine/http/opening';
import { LiveViews } from '#engine/runtime/views/live-views.ts';
import { SimulatedClock } from '#kernel';
import { runtimeRejections } from '#runtime';
import { startTestService } from '../support/service.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { filesOf, unpack } from './stored-towns.ts';

const data = temporaryDirectory();
afterAll(() => data.remove());

test('a start waits for the ledger, however often a read gives up on it, and earlier returns then count once', async () => {
  const events = unpack(filesOf('returned-load.json.br'), data.path);
  const { read } = LiveViews.prototype;
  let timeouts = 0;
  jest.spyOn(LiveViews.prototype, 'read').mockImplementation(function (this: LiveViews, view, at) {
    if (view.name !== ledgerView.name || timeouts === 15) return read.call(this, view, at);
    timeouts += 1;
    return Promise.reject(runtimeRejections.ViewLagging({ view: view.name, state: 'building' }));
  });
  let logged = '';
  const logger = createLogger('warn', { write: (line) => void (logged += line) });
  const here = await startTestService({ data: data.path, logger, clock: new SimulatedClock(events.at(-1)!.time) });
  try {
    const { log, views } = here.service.stores;
    expect(timeouts).toBe(15);
    const { tables } = await views.read(ledgerView, { waitFor: log.head().position });
    expect(countsReturnsTwice(tables)).toBe(false);
    expect(logged).not.toMatch(/upgrade|ViewLagging/);
  } finally {
    await here.close();
  }
});
