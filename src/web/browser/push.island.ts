// Switches alerts on for this device: asks for permission, subscribes, and sends the subscription with the form.
import { workerAddress } from './worker-address.ts';

/**
 * The push worker's scope. Asset URLs normally contain a version, but any value works there. Using a fixed one keeps
 * the worker and its subscription across upgrades.
 */
const SCOPE = new URL('/assets/push/', location.href).href;

type State = 'on' | 'off' | 'blocked' | 'failed' | 'unsupported';

function showPushState(section: HTMLElement, state: State): void {
  for (const part of section.querySelectorAll<HTMLElement>('[data-when]'))
    part.hidden = !part.dataset['when']?.split(' ').includes(state);
}

/** Avoids `serviceWorker.ready`, which would wait for a worker that controls this page. */
async function registerPushWorker(): Promise<ServiceWorkerRegistration> {
  const registration = await navigator.serviceWorker.register(workerAddress('push', SCOPE), { scope: SCOPE });
  const worker = registration.installing ?? registration.waiting;
  if (registration.active || !worker) return registration;
  await new Promise<void>((resolve) =>
    worker.addEventListener('statechange', () => ['activated', 'redundant'].includes(worker.state) && resolve()),
  );
  return registration;
}

async function subscribe(form: HTMLFormElement): Promise<void> {
  const { pushManager } = await registerPushWorker();
  // An earlier subscription may belong to somebody else who used this browser.
  await (await pushManager.getSubscription())?.unsubscribe();
  const options = { userVisibleOnly: true, applicationServerKey: form.dataset['key'] ?? '' };
  const { endpoint, keys } = (await pushManager.subscribe(options)).toJSON();
  for (const [name, value = ''] of Object.entries({ endpoint, p256dh: keys?.['p256dh'], auth: keys?.['auth'] }))
    (form.elements.namedItem(name) as HTMLInputElement).value = value;
}

async function switchAlertsOn(section: HTMLElement, form: HTMLFormElement): Promise<void> {
  const permission = await Notification.requestPermission();
  if (permission !== 'granted') return showPushState(section, permission === 'denied' ? 'blocked' : 'off');
  await subscribe(form);
  form.submit();
}

/**
 * Works out whether alerts are on for this device. It checks with the browser too, because the browser may have ended a
 * subscription that the server still considers active.
 */
async function detectPushState(section: HTMLElement): Promise<State> {
  if (!('serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window)) return 'unsupported';
  if (Notification.permission === 'denied') return 'blocked';
  if (section.dataset['state'] !== 'on') return 'off';
  const registration = await navigator.serviceWorker.getRegistration(SCOPE);
  if (!(await registration?.pushManager.getSubscription())) return 'off';
  // Check for a newer worker here, since no page load triggers that check. Offline, the old worker stays.
  void registration?.update().catch(() => undefined);
  return 'on';
}

const section = document.querySelector<HTMLElement>('#alerts');
const form = section?.querySelector<HTMLFormElement>('form[data-key]');
const button = form?.querySelector('button');
if (section && form && button) {
  void detectPushState(section).then((state) => showPushState(section, state));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    button.disabled = true;
    void switchAlertsOn(section, form)
      .catch(() => showPushState(section, 'failed'))
      .finally(() => (button.disabled = false));
  });
}
