// A small group does the jobs of every week without mail, on phones, using only the pages. The test only moves the clock.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { after, instantOf } from '#kernel';
import { inBrowser } from '../support/browser.ts';
import { differingViews } from '../support/rebuilt.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { admit, found } from './founders.ts';
import { attachQuote } from './week/attach.ts';
import { mendCharterAndStepDown } from './week/charter.ts';
import { correctMistakes } from './week/corrections.ts';
import type { Group } from './week/group.ts';
import { talkFirst } from './week/ideas.ts';
import { lendAndGetBack } from './week/lend.ts';
import { losePhone } from './week/lost-phone.ts';
import { remindAndShare } from './week/remind.ts';
import { meetInAnEmergency, openTwoVotes } from './week/steps.ts';

/** Each job goes on from where the one before it left off. */
const JOBS = [
  talkFirst,
  attachQuote,
  openTwoVotes,
  remindAndShare,
  meetInAnEmergency,
  lendAndGetBack,
  correctMistakes,
  mendCharterAndStepDown,
  losePhone,
];

inBrowser('a week in a small group', (browser) => {
  let here: ServiceHere;

  beforeAll(async () => {
    here = await startTestService({ argv: ['--clock', 'simulated'] });
    await here.passTime('2147-03-01T09:00:00.000Z');
  });
  afterAll(() => here.close());

  test('an idea with a quote, votes and a reminder, an emergency, a loan, corrections and a lost phone', async () => {
    const [zara, oren, iva] = await found(browser, here);
    const mara = await admit(browser, zara, 'Mara');
    const passes: Group['passes'] = (time) => here.passTime(after(instantOf(here.service.stores.clock.now()), time));
    for (const job of JOBS) await job({ zara, oren, iva, mara, browser, passes });
    expect(await differingViews(here.data)).toEqual([]);
  }, 900_000);
});
