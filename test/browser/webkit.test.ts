// "Found one alone" from docs/start.md, step by step, in the engine of Safari and over plain HTTP.
import { afterAll, beforeAll, describe, test } from '@jest/globals';
import { begin, type Running } from '../cli/biolithic.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { hasWebKit, WebKit } from '../support/webkit.ts';

const PIN = '2468';

(hasWebKit ? describe : describe.skip)('somebody who tries Biolithic alone, in WebKit', () => {
  let data: TemporaryDirectory;
  let trial: Running;
  let browser: WebKit;

  const startTrial = () => begin(['start', '--trial', '--data', data.path, '--port', '0']);

  async function stopTrial(): Promise<void> {
    trial.interrupt();
    await trial.ended;
  }

  beforeAll(async () => {
    data = temporaryDirectory();
    trial = startTrial();
    browser = await WebKit.open();
  });
  afterAll(async () => {
    await stopTrial();
    data.remove();
    await browser?.close();
  });

  async function choosePin(): Promise<void> {
    await browser.fill('Choose a PIN', PIN);
    await browser.fill('The same PIN again', PIN);
  }

  async function joinAs(name: string): Promise<void> {
    await browser.fill('Your name', name);
    await choosePin();
    await browser.click('Agree and join');
  }

  async function unlockAsZara(): Promise<void> {
    await browser.sees('Who is using this phone?');
    await browser.click('Zara');
    await browser.fill('Your PIN', PIN);
    await browser.click('Unlock', 'button');
    await browser.sees('Zara Lock');
  }

  /** Without its script, the yard would fall back on plain forms, and hide a fault. */
  async function openYard(): Promise<void> {
    await browser.click('Yard');
    await browser.has('.yard-app');
  }

  async function takeInCopper(kg: number): Promise<void> {
    await browser.fill('The scale shows', String(kg));
    await browser.click('Take in', 'button');
    await browser.sees(`Recorded ${kg} kg of copper`);
  }

  async function foundAsThreePeople(): Promise<void> {
    const [link = ''] = await trial.seen(/http:\S+\/sign-in\/\S+(?=\n)/);
    await browser.goto(link);
    await browser.fill('Name of the community', 'Rivermouth');
    await browser.fill('Your name', 'Zara');
    await browser.click('Start the community');
    await browser.click('They are here with me');
    await choosePin();
    await browser.click('Lock and hand it over');
    await joinAs('Oren');
    await browser.click('Hand the phone back');
    await unlockAsZara();
    await browser.click('They are here with me');
    await joinAs('Iva');
    await browser.sees('Rivermouth has begun');
  }

  async function takeInFirstLoad(): Promise<void> {
    await openYard();
    await browser.click('Take in');
    await browser.fill('What is it?', 'Copper');
    await browser.fill('Where from?', 'The quay');
    await browser.fill('Where does it go?', 'The shed');
    await takeInCopper(100);
  }

  async function comeBackToYard(): Promise<void> {
    await browser.click('Empty weights');
    await browser.has('main:not(:has(.yard-app))');
    await openYard();
    await browser.click('Take in');
    await browser.click('Copper');
    await browser.select('The quay');
    await takeInCopper(20);
  }

  async function proposeAndVote(): Promise<void> {
    await browser.click('Decisions');
    await browser.click('Make a proposal');
    await browser.click('Keep a material here');
    await browser.click('Copper');
    await browser.fill('Title', 'Copper stays here');
    await browser.fill('What and why?', 'We need it for our own wiring.');
    await browser.click('See what it would do');
    await browser.click('Submit it');
    await browser.sees('Waiting for a steward');
    await browser.click('Iva');
    await unlockAsZara();
    await browser.click('Admit and open the vote');
    await browser.click('Yes');
    await browser.click('Cast my vote');
    await unlockAsZara();
  }

  async function skipUntilInForce(): Promise<void> {
    await browser.click('Skip to the outcome');
    await browser.sees('Copper stays here In force');
  }

  async function tryToSell(): Promise<void> {
    await openYard();
    await browser.click('Sell');
    await browser.select('Private buyers');
    await browser.click('Copper, 100 kg');
    await browser.click('Record the sale or gift');
    await browser.sees('It stays here');
  }

  async function seeProtocol(): Promise<void> {
    await browser.click('Decisions');
    await browser.click('In force');
    await browser.click('Copper stays here');
    await browser.sees('Still here 120 kg');
    await browser.sees('Refused 1 time');
  }

  async function restart(): Promise<void> {
    await stopTrial();
    trial = startTrial();
    const [, url = ''] = await trial.seen(/^Open (\S+) to go on with your trial/);
    await browser.goto(url);
    await browser.click('Materials');
    await browser.sees('120 kg');
  }

  // One test, because every step after a failed one would wait its full minute.
  test('founds a community, visits the yard twice, is stopped by its own vote, and finds it all after a restart', async () => {
    await foundAsThreePeople();
    await takeInFirstLoad();
    await comeBackToYard();
    await proposeAndVote();
    await skipUntilInForce();
    await tryToSell();
    await seeProtocol();
    await restart();
  });
});
