// A group that meets every week: without mail, on phones, using only the pages. The test only moves the clock.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { after, instantOf } from '#kernel';
import { inBrowser } from '../support/browser.ts';
import { differingViews } from '../support/rebuilt.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { admit, found } from './founders.ts';
import type { Group } from './week/group.ts';
import { electBoard } from './weekly/board.ts';
import { enterOldDecision, findDate, holdFirstMeeting, moveAndHoldSecondMeeting } from './weekly/meetings.ts';
import { enforceRation } from './weekly/ration.ts';
import { addByName, mendTypoAndEnterBallot } from './weekly/without-device.ts';

/** Each job goes on from where the one before it left off. */
const JOBS = [
  enterOldDecision,
  findDate,
  holdFirstMeeting,
  moveAndHoldSecondMeeting,
  enforceRation,
  addByName,
  mendTypoAndEnterBallot,
  electBoard,
];

inBrowser('a group that meets every week', (browser) => {
  let here: ServiceHere;

  beforeAll(async () => {
    here = await startTestService({ argv: ['--clock', 'simulated'] });
    await here.passTime('2147-03-01T09:00:00.000Z');
  });
  afterAll(() => here.close());

  test('finds a date, meets twice, approves minutes, adds a member by name, elects a board and enforces a ration', async () => {
    const [zara, oren, iva] = await found(browser, here);
    const mara = await admit(browser, zara, 'Mara');
    const passes: Group['passes'] = (time) => here.passTime(after(instantOf(here.service.stores.clock.now()), time));
    for (const job of JOBS) await job({ zara, oren, iva, mara, browser, passes });
    expect(await differingViews(here.data)).toEqual([]);
  }, 900_000);
});
