// Switching alerts on in a browser. The push service is a stand-in, since a real subscription would call out.
import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { createPushKeyPair } from '#personal/alerts/dispatch/web-push.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { pushStandIn } from './push-stand-in.ts';

const subscription = {
  endpoint: 'https://push.invalid/zara',
  keys: { p256dh: createPushKeyPair().getPublicKey('base64url'), auth: randomBytes(16).toString('base64url') },
};

const alert = { title: 'Alarm: Leak', body: 'Come.', language: 'en', path: '/incidents/a', tag: 'a', isUrgent: true };

/** Runs in the worker: a message arrives, and its notification is tapped. A headless browser shows none itself. */
const PUSH_AND_TAP = `(() => {
  const done = [];
  ExtendableEvent.prototype.waitUntil = () => {};
  registration.showNotification = async (title, options) => done.push({ title, ...options });
  clients.openWindow = async (path) => done.push(path);
  dispatchEvent(new PushEvent('push', { data: ${JSON.stringify(JSON.stringify(alert))} }));
  const notification = { ...done[0], close: () => done.push('closed') };
  dispatchEvent(Object.assign(new ExtendableEvent('notificationclick'), { notification }));
  return done;
})()`;

/** Runs in the worker: an ending arrives while its alarm and another one are on the screen. Returns what it closes. */
const PUSH_ENDING = `new Promise((resolve) => {
  const closed = [];
  const shown = [['a', '/incidents/a'], ['b', '/incidents/b'], ['end', '/incidents/a']];
  registration.getNotifications = async () => shown.map(([tag, data]) => ({ tag, data, close: () => closed.push(tag) }));
  ExtendableEvent.prototype.waitUntil = (work) => resolve(work.then(() => closed));
  dispatchEvent(new PushEvent('push', { data: ${JSON.stringify(JSON.stringify({ ...alert, tag: 'end', replaces: [alert.path] }))} }));
})`;

/** Runs in the worker: the browser reports that it has changed the subscription. */
const CHANGE_SUBSCRIPTION = `new Promise((resolve) => {
  const changed = ${JSON.stringify({ ...subscription, endpoint: 'https://push.invalid/changed' })};
  PushManager.prototype.subscribe = async () => ({ toJSON: () => changed });
  ExtendableEvent.prototype.waitUntil = resolve;
  dispatchEvent(new ExtendableEvent('pushsubscriptionchange'));
})`;

inBrowser('alerts', (browser) => {
  let town: TestTown;
  beforeAll(async () => {
    town = await openTown();
  });
  afterAll(() => town.close());

  test('are switched on with one tap on My page, which says when the browser blocks them, and are renewed when it changes them', async () => {
    const { service } = town;
    const page = await browser.page(PHONE);
    await page.addInitScript(pushStandIn(subscription));
    await signIn(page, service, town.zara.id);
    await page.goto(`${service.url}/my-page`);
    const button = page.getByRole('button', { name: 'Switch on alerts' });

    await page.evaluate(`localStorage.permission = 'denied'`);
    await button.click();
    await page.getByText('Your browser blocks notifications').waitFor();

    await page.evaluate(`localStorage.permission = 'granted'`);
    await button.click();
    await page.getByText('Alerts are on for this device.').waitFor();
    expect(await barriers(page)).toEqual([]);
    const { body } = await town.zara.reads('/my-page/push', await town.head());
    expect(body).toMatchObject({ publicKey: await page.evaluate('localStorage.vapid'), subscriptions: [{}] });
    // Its worker leaves every page to the workers that keep offline copies.
    const scopes = 'navigator.serviceWorker.getRegistrations().then((all) => all.map(({ scope }) => scope))';
    expect(await page.evaluate(scopes)).toContain(`${service.url}/assets/push/`);

    const worker = page
      .context()
      .serviceWorkers()
      .find((one) => one.url().endsWith('/push.worker.js'));
    expect(await worker?.evaluate(PUSH_AND_TAP)).toEqual([
      { title: alert.title, body: alert.body, lang: 'en', tag: 'a', data: alert.path, requireInteraction: true },
      'closed',
      alert.path,
    ]);

    expect(await worker?.evaluate(PUSH_ENDING)).toEqual(['a']);

    const subscriptions = async () => (await town.zara.reads('/my-page/push', await town.head())).body['subscriptions'];
    const visitAfter = async (change: string) => {
      await page.evaluate(change);
      await page.reload();
      await page.locator('#alerts[data-state="on"]').waitFor();
      return subscriptions();
    };
    const renewed = [{ subscription: await worker?.evaluate(CHANGE_SUBSCRIPTION) }];
    expect(await visitAfter(`localStorage.endpoint = 'https://push.invalid/changed'`)).toMatchObject(renewed);
    // Not every browser tells the worker.
    expect(await visitAfter(`localStorage.endpoint = 'https://push.invalid/unannounced'`)).not.toMatchObject(renewed);
    await page.getByRole('button', { name: 'Switch off alerts' }).click();
    await button.waitFor();
    expect(await subscriptions()).toEqual([]);
    await expect(worker?.evaluate(CHANGE_SUBSCRIPTION)).rejects.toThrow('404');
  });
});
