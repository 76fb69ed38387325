// A keeper's phone in a yard where the network comes and goes.
import { afterAll, beforeAll, beforeEach, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { h } from 'preact';
import { render } from 'preact-render-to-string';
import { QrCode } from '#web/kit/qr.tsx';
import { barriers, inBrowser, PHONE, wake } from '../support/browser.ts';
import { holdUp } from '../support/camera.ts';
import { journey } from '../support/journey.ts';
import { browserOf } from '../support/plain-browser.ts';
import { weakNetwork, type WeakNetwork } from '../support/weak-network.ts';
import type { Somebody } from '../support/person.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

journey();

const CUT = { expects: /net::ERR_/ };

const follow = (page: Page, name: string) => page.getByRole('main').getByRole('link', { name }).first().click();
const press = (page: Page, name: string) => page.getByRole('button', { name }).click();
const entry = (page: Page, list: string, hasText: string) =>
  page.getByRole('list', { name: list, exact: true }).getByRole('listitem').filter({ hasText });
const waiting = (page: Page, text: string) => entry(page, 'Waiting on this phone', text);

async function isAccessible(page: Page): Promise<void> {
  expect(await barriers(page)).toEqual([]);
}

async function weigh(page: Page, amount: string, material: string): Promise<void> {
  await follow(page, 'Take in');
  await page.getByLabel('The scale shows').fill(amount);
  await page.getByRole('radio', { name: material }).check();
  for (const list of await page.getByRole('combobox', { name: 'Where from?' }).all())
    await list.selectOption({ index: 1 });
  for (const asked of await page.getByRole('textbox', { name: /Where|called/ }).all()) await asked.fill('Old harbour');
}

inBrowser('the yard', (browser) => {
  let town: TownWithYard;
  let network: WeakNetwork;
  beforeAll(async () => {
    town = await openTownWithYard();
    network = await weakNetwork(town.service.url);
    for (const name of ['Glass', 'Copper', 'Timber', 'Textile']) {
      await town.does(town.kim, 'POST /materials', { material: name.toLowerCase(), name, productClass: 'reclaimed' });
    }
    await town.enacts('second-hands', [{ kind: 'two-person', id: 'copper', materials: ['copper'], second: 'keeper' }]);
  });
  beforeEach(() => network.restore());
  afterAll(async () => {
    network.close();
    await town.close();
  });

  const rows = async (path: string) => (await town.reads<{ rows: Record<string, unknown>[] }>(town.kim, path)).rows;

  const htmlOf = async (page: Page, path: string) =>
    (await page.request.get(network.url + path, { headers: { accept: 'text/html' } })).text();

  async function openAs({ id }: Somebody, page: Page): Promise<Page> {
    const [name = '', value = ''] = (await browserOf(town.service, id)).cookie.split('=');
    await page.context().addCookies([{ name, value, url: network.url }]);
    await page.goto(`${network.url}/yard`);
    // The yard also installs the alarm's worker, which logs an error if the network goes while its script is on its way.
    // Do not poll `getRegistration('/alarm')`: if Chromium is asked while it stores the worker, it may keep answering "none".
    await page.evaluate(`navigator.serviceWorker.ready.then(async () => {
      const isActiveAlarm = ({ scope, active }) => scope.endsWith('/alarm') && active;
      const isReady = async () =>
        (await caches.match('/yard', { ignoreVary: true })) && (await navigator.serviceWorker.getRegistrations()).some(isActiveAlarm);
      while (!(await isReady())) await new Promise((again) => setTimeout(again, 50));
    })`);
    return page;
  }

  test('loses and doubles nothing when the network is cut in the middle of entries', async () => {
    await town.does(town.kim, 'POST /tares', { name: 'Cart 4', mass: kg(1840) });
    const page = await openAs(town.kim, await browser.page(PHONE, CUT));
    await weigh(page, '62,400', 'Glass');
    await page.getByLabel('What is it in?').selectOption({ index: 1 });
    await page.getByRole('heading', { name: 'Over 40,000 kg in one load?' }).waitFor();
    await isAccessible(page);
    await page.getByLabel('The scale shows').fill('6,240');
    await page.getByLabel('Where does it go?').selectOption('Somewhere else…');
    await page.getByRole('textbox', { name: 'What is it called?' }).fill('Glass bay');
    network.cutAfterNextCommand();
    await page
      .getByRole('button', { name: 'Take in 4,400 kg of glass' })
      .evaluate((button: HTMLElement) => [button.click(), button.click()]);
    await waiting(page, 'No answer yet').waitFor();
    expect(await rows('/lots?material=glass')).toMatchObject([{ amount: '4400' }]);
    expect(await page.getByRole('link', { name: 'Change' }).count()).toBe(0);

    await page.reload();
    for (const amount of ['500', '77']) {
      await weigh(page, amount, 'Glass');
      await page.getByLabel('Which heap?').selectOption({ index: 1 });
      await press(page, `Take in ${amount} kg`);
    }
    await waiting(page, '77 kg').getByRole('link').click();
    page.once('dialog', (question) => void question.accept());
    await press(page, 'Drop this entry');
    await waiting(page, '500 kg').getByRole('link').click();
    await page.getByLabel('The scale shows').fill('600');
    await press(page, 'Take in 600 kg');
    // More than either load, so it can only be recorded after both.
    await follow(page, 'Hand over');
    await follow(page, '5,000 kg of glass');
    await page.getByLabel('How much goes?').fill('4800');
    await page.getByLabel('To whom?').selectOption('Mara');
    await page.getByLabel('Will they own it?').selectOption('no');
    await isAccessible(page);
    await press(page, 'Hand over 4,800 kg');
    await waiting(page, 'to Mara').waitFor();
    await page.reload();
    await page.getByText('Selling needs a network').waitFor();
    await isAccessible(page);

    network.restore();
    await wake(page, 'online');
    await entry(page, 'Recorded', 'Not accepted yet').waitFor();
    expect(await rows('/lots?material=glass')).toMatchObject([
      { amount: '200', location: 'Glass bay' },
      { amount: '4800', offeredTo: town.mara.id },
    ]);
  });

  test('accepts a scanned load with a photo, and waits for the second keeper', async () => {
    const lot = await town.lot('copper', 12_300, { custodian: town.mara.id });
    const transfer = await town.makes(town.mara, `POST /lots/${lot}/offers`, { to: town.community, passes: 'custody' });
    const page = await openAs(town.kim, await browser.page(PHONE));
    await holdUp(page, await htmlOf(page, `/lots/${lot}`));
    await follow(page, 'Scan');
    await page.getByLabel('The scale shows').fill('11,400');
    await page.getByLabel('Refuse a part').fill('1,200');
    await page.getByLabel('Wet').check();
    await isAccessible(page);
    await page
      .getByLabel('Take a photo')
      .setInputFiles({ name: 'wet.png', mimeType: 'image/png', buffer: await page.screenshot() });
    await page.locator('.photo-preview').evaluate((image: HTMLImageElement) => image.decode());
    await press(page, 'Accept 10,200 kg');
    await waiting(page, 'Waiting for a second person').waitFor();
    await town.does(town.lee, `POST /lots/${lot}/offers/${transfer}/confirmation`);
    await wake(page, 'online');
    await entry(page, 'Recorded', 'from Mara').waitFor();
    const accepted = { amount: '10200', custodian: town.community };
    const refused = { amount: '1200', custodian: town.mara.id };
    expect(await rows('/lots?material=copper')).toMatchObject([accepted, refused]);
  });

  test('reads small and tilted labels without a network, and says when it cannot scan', async () => {
    const lot = await town.lot(await town.material('Slate'), 75);
    const page = await openAs(town.kim, await browser.page(PHONE, CUT));
    const label = await htmlOf(page, `/lots/${lot}`);
    network.cut();
    await (await page.context().newCDPSession(page)).send('Network.clearBrowserCache');
    await page.reload();
    await page.getByText('No network since').waitFor();
    for (const pose of [{ scale: 3 }, { turn: 0.7, skew: 0.25 }, { scale: 4, turn: 2.8, skew: 0.15 }]) {
      await holdUp(page, label, pose);
      await follow(page, 'Scan');
      await page.getByRole('button', { name: 'Hand over 75 kg' }).waitFor();
      await page.evaluate(
        '(async () => { while (filmed.active) await new Promise((again) => setTimeout(again, 50)); history.go(-2); })()',
      );
    }

    const show = (text: string) => holdUp(page, render(h(QrCode, { text, label: '' })));
    await show('https://example.org/menu');
    await follow(page, 'Scan');
    await page.getByText('This QR code is not a lot’s label').waitFor();
    await show(`${network.url}/containers/${lot}`);
    expect(await page.getByRole('link', { name: 'Open this container' }).getAttribute('href')).toBe(
      `/containers/${lot}`,
    );
    await isAccessible(page);
    await page.goBack();
    await page.evaluate(
      'void (navigator.mediaDevices.getUserMedia = () => Promise.reject(new DOMException("", "NotAllowedError")))',
    );
    await follow(page, 'Scan');
    await page.getByText('Camera access is blocked').waitFor();
  });

  test('says why an entry was refused, and keeps it as an open matter if the material has left', async () => {
    const lot = await town.lot('timber', 329);
    const page = await openAs(town.kim, await browser.page(PHONE));
    await follow(page, 'Scan');
    await page.getByLabel('Lot number').fill(`${lot.slice(0, 4)} ${lot.slice(4, 8)}`);
    await isAccessible(page);
    await follow(page, '329 kg of timber');
    await page.getByLabel('To whom?').selectOption('Meridian');
    await page.getByLabel('Will they own it?').selectOption('no');
    await town.does(town.lee, `POST /lots/${lot}/offers`, { to: town.mara.id, passes: 'custody' });
    await press(page, 'Hand over 329 kg');
    await page.getByText('This lot is already on offer').waitFor();
    await isAccessible(page);
    await press(page, 'It has already moved');
    await follow(page, 'Take a look');
    await follow(page, '329 kg of timber to Meridian');
    await page.getByLabel('What was done about it?').fill('The driver brought it back.');
    await isAccessible(page);
    await press(page, 'Mark as resolved');
    await page.getByText('Nothing is open').waitFor();
    await page.goto(`${network.url}/tares`);
    await isAccessible(page);
  });

  test('asks for the source of every load, and shows later corrections', async () => {
    await town.lot('timber', 1);
    const page = await openAs(town.kim, await browser.page(PHONE));
    await follow(page, 'Take in');
    await page.getByLabel('The scale shows').fill('215');
    await page.getByRole('radio', { name: 'Timber' }).check();
    await press(page, 'Take in 215 kg');
    await page.getByText('Choose one.').waitFor();
    await page.getByLabel('Where from?').selectOption('Door to door');
    await page.getByText('It came earlier').click();
    await page.getByLabel('When did it come?').fill('2020-03-04T12:00');
    await isAccessible(page);
    await press(page, 'Take in 215 kg');
    const lot = await entry(page, 'Recorded', '4 Mar 2020').getByRole('link').getAttribute('href');
    for (const [correction, shown] of [
      [{ quantity: kg(125) }, '125 kg'],
      [{ reason: 'Entered twice' }, 'Struck out'],
    ] as const) {
      await town.does(town.kim, `POST ${lot}/corrections`, correction);
      await wake(page, 'online');
      await entry(page, 'Recorded', shown).waitFor();
    }
  });

  test('counts loads towards a request without a network, and asks whether the buyer will own them', async () => {
    const lot = await town.lot('timber', 20_000);
    const asked = {
      party: town.meridian,
      material: 'timber',
      quantity: { amount: '11', unit: 'TNE' },
      purpose: 'Roofs',
    };
    const request = await town.makes(town.rana, 'POST /requests', asked);
    const page = await openAs(town.kim, await browser.page(PHONE, CUT));
    network.cut();
    for (const [amount, shown] of [
      ['4,000', 'Meridian asked for 11 t'],
      ['7,000', 'Still to send: 7 t'],
    ] as const) {
      await page.goto(`${network.url}/yard/hand-over?lot=${lot}`);
      await page.getByLabel('How much goes?').fill(amount);
      await page.getByLabel('To whom?').selectOption('Meridian');
      await page.getByText(shown).waitFor();
      await press(page, 'Hand over');
      await page.getByText('Choose one.').waitFor();
      await page.getByLabel('Will they own it?').selectOption('yes');
      await press(page, 'Hand over');
      await waiting(page, amount).waitFor();
    }
    network.restore();
    await wake(page, 'online');
    await entry(page, 'Recorded', '7,000').waitFor();
    const { state, loads } = await town.reads<{ state: string; loads: string[] }>(town.kim, `/requests/${request}`);
    expect([state, loads.length]).toEqual(['offered', 2]);
    expect(await town.reads(town.kim, `/transfers/${loads[0]}`)).toMatchObject({ passes: 'ownership-and-custody' });
  });

  test('holds back a handover until the refused load it depends on has been confirmed', async () => {
    const brass = await town.material('Brass');
    const page = await openAs(town.kim, await browser.page(PHONE, CUT));
    network.cut();
    await weigh(page, '900', 'Brass');
    await press(page, 'Take in 900 kg');
    await follow(page, 'Hand over');
    await follow(page, '900 kg of brass');
    await page.getByLabel('To whom?').selectOption('Mara');
    await page.getByLabel('Will they own it?').selectOption('no');
    await press(page, 'Hand over 900 kg');
    for (const amount of [1, 2, 3]) await town.lot(brass, amount);
    network.restore();
    await wake(page, 'online');
    await waiting(page, 'Waiting for an earlier entry').waitFor();
    await page.getByRole('alert').getByRole('link', { name: 'Change' }).click();
    await page.getByLabel('900 kg is right').check();
    await press(page, 'Take in 900 kg');
    await entry(page, 'Recorded', 'Not accepted yet').waitFor();
    expect((await rows(`/lots?material=${brass}`)).slice(3)).toMatchObject([
      { amount: '900', offeredTo: town.mara.id },
    ]);
  });

  test('keeps entries for their keeper when a sign-in ends and the phone changes hands', async () => {
    const page = await openAs(town.kim, await browser.page(PHONE, CUT));
    network.cut();
    await weigh(page, '1,180', 'Textile');
    await press(page, 'Take in 1,180 kg');
    await waiting(page, '1,180 kg').waitFor();
    await page.getByText('No network since').waitFor();
    await page.context().clearCookies();
    network.restore();
    await wake(page, 'online');
    await page.getByRole('heading', { name: 'Kim is no longer signed in' }).waitFor();
    expect(await page.evaluate('caches.keys()')).toEqual([]);

    await openAs(town.lee, page);
    await page.getByText('One entry is waiting for somebody else').waitFor();
    await page.goto(`${network.url}/my-page`);
    await page.getByText('Leaving this device?').click();
    await page.getByRole('button', { name: 'Sign out', exact: true }).click();
    await page.waitForURL(({ pathname }) => pathname !== '/my-page');
    await page.evaluate(
      '(async () => { while ((await caches.keys()).length > 0) await new Promise((next) => setTimeout(next, 50)); })()',
    );
    expect(await rows('/lots?material=textile')).toEqual([]);

    await openAs(town.kim, page);
    await entry(page, 'Recorded', '1,180 kg').waitFor();
    expect(await rows('/lots?material=textile')).toMatchObject([{ amount: '1180' }]);
  });

  test('takes in a new material and sells it to a new buyer, without a network', async () => {
    const page = await openAs(town.kim, await browser.page(PHONE, CUT));
    network.cut();
    await follow(page, 'Take in');
    await page.getByLabel('The scale shows').fill('80');
    for (const folded of await page.getByText(/more materials?$/).all()) await folded.click();
    await page.getByRole('radio', { name: 'A new material' }).check();
    await page.getByLabel('Name of the material').fill('Pewter');
    await page.getByLabel('Where from?').selectOption({ index: 1 });
    await isAccessible(page);
    await press(page, 'Take in');
    expect(await waiting(page, 'Pewter').innerText()).toContain('of Pewter');
    await follow(page, 'Hand over');
    await follow(page, '80 kg of Pewter');
    await page.getByLabel('To whom?').selectOption('A new buyer…');
    await page.getByLabel('Name of the business').fill('Tinsmith');
    await page.getByLabel('Will they own it?').selectOption('yes');
    await press(page, 'Hand over 80 kg');
    network.restore();
    await wake(page, 'online');
    const sale = entry(page, 'Recorded', 'to Tinsmith');
    await sale.waitFor();
    expect(await sale.innerText()).not.toContain('Not accepted yet');
    expect(await rows('/lots?material=pewter')).toMatchObject([{ amount: '80', names: { owner: 'Tinsmith' } }]);
  });

  test('holds a load entered before a count until its keeper says whether it was counted', async () => {
    const material = await town.material('Cork');
    const heap = await town.lot(material, 1000);
    const page = await browser.page(PHONE, CUT);
    await page.addInitScript('delete Navigator.prototype.storage');
    await openAs(town.kim, page);
    const warning = page.getByText('This browser may delete entries');
    expect(await warning.count()).toBe(0);
    const manifest = await page.request.get(network.url + (await page.getAttribute('link[rel=manifest]', 'href')));
    expect(await manifest.json()).toMatchObject({ start_url: '/yard' });
    const alerts: string[] = [];
    page.on('dialog', (dialog) => void (alerts.push(dialog.message()), dialog.dismiss()));

    network.cut();
    await page.goto(`${network.url}/yard/take-in?material=${material}&into=${heap}`);
    await page.getByLabel('The scale shows').fill('300');
    await page.getByLabel('Where from?').selectOption({ index: 1 });
    await press(page, 'Take in 300 kg');
    await waiting(page, '300 kg').waitFor();
    await warning.waitFor();
    await town.passes({ hours: 1 });
    await town.does(town.lee, 'POST /counts', { place: town.place, lots: [{ lot: heap, quantity: kg(1200) }] });
    network.restore();
    await wake(page, 'online');
    await page.getByRole('heading', { name: 'Had the load gone into this lot before it was counted?' }).waitFor();
    await isAccessible(page);
    await press(page, 'Yes, keep the counted amount');
    await entry(page, 'Recorded', '300 kg').waitFor();
    expect(await warning.count()).toBe(0);
    expect([await rows(`/lots?material=${material}`), alerts]).toMatchObject([[{ amount: '1200' }], []]);
  });

  test('leads to the part that was sold, and to the vote behind a refusal', async () => {
    const brass = await town.material('Brass');
    await town.enacts('brass-stays', [
      { kind: 'untouchable', id: 'stays', materials: [brass], parties: 'all-external', exceptions: [] },
    ]);
    const lots = [await town.lot(await town.material('Lead'), 80), await town.lot(brass, 80)];
    const page = await openAs(town.kim, await browser.page(PHONE));
    for (const lot of lots) {
      await page.goto(`${network.url}/yard/hand-over?lot=${lot}`);
      await page.getByLabel('How much goes?').fill('50');
      await page.getByLabel('To whom?').selectOption('A new buyer…');
      await page.getByLabel('Name of the business').fill('Hubr');
      await page.getByLabel('Will they own it?').selectOption('yes');
      await press(page, 'Hand over 50 kg');
      await entry(page, 'Recorded', 'to Hubr').waitFor();
    }
    await page.getByRole('alert').getByRole('link', { name: 'Adopted by the members' }).waitFor();
    await isAccessible(page);

    const sold = (await rows('/lots?search=lead')).find(({ amount }) => amount === '50');
    await town.does(town.zara, `PUT /parties/${String(sold?.['owner'])}/name`, { name: 'Huber' });
    await wake(page, 'online');
    await follow(page, '50 kg of lead to Huber');
    await page.getByRole('heading', { name: /50\skg of lead/ }).waitFor();
  });
});
