// Switching alerts on in a browser. The push service is a stand-in, since a real subscription would call out.
import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { createPushKeyPair } from '#personal/alerts/dispatch/web-push.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';

const subscription = {
  endpoint: 'https://push.invalid/zara',
  keys: { p256dh: createPushKeyPair().getPublicKey('base64url'), auth: randomBytes(16).toString('base64url') },
};

/** Keeps the permission and the subscription in localStorage, as a browser keeps them between pages. */
const STAND_IN = `
  Object.defineProperty(Notification, 'permission', { get: () => localStorage.permission ?? 'default' });
  Notification.requestPermission = async () => Notification.permission;
  const made = { toJSON: () => (${JSON.stringify(subscription)}), unsubscribe: async () => delete localStorage.vapid };
  PushManager.prototype.getSubscription = async () => (localStorage.vapid ? made : null);
  PushManager.prototype.subscribe = async (options) => ((localStorage.vapid = options.applicationServerKey), made);
`;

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

inBrowser('alerts', (browser) => {
  let town: TestTown;
  beforeAll(async () => {
    town = await openTown();
  });
  afterAll(() => town.close());

  test('are switched on with one tap on My page, which says when the browser blocks or loses them', async () => {
    const { service } = town;
    const page = await browser.page(PHONE);
    await page.addInitScript(STAND_IN);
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

    await page.evaluate('delete localStorage.vapid');
    await page.reload();
    await button.waitFor();
    expect(await page.getByText('Alerts are on for this device.').isVisible()).toBe(false);
  });
});
