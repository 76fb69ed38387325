// Switches alerts on for this device: asks for permission, subscribes, and sends the subscription with the form.
import { renewSubscription, subscribeWithKey } from './push-subscription.ts';
import { workerAddress } from './worker-address.ts';

/**
 * The push worker's scope. Asset URLs normally contain a version, but any value works there. Using a fixed one keeps
 * the worker and its subscription across upgrades.
 */
const SCOPE = new URL('/assets/push/', location.href).href;

type State = 'on' | 'off' | 'blocked' | 'failed' | 'unsupported';

function showPushState(section: HTMLElement, state: State): void {
  section.dataset['state'] = state;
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
  for (const [name, value = ''] of Object.entries(await subscribeWithKey(pushManager, form.dataset['key'] ?? '')))
    (form.elements.namedItem(name) as HTMLInputElement).value = value;
}

async function switchAlertsOn(section: HTMLElement, form: HTMLFormElement): Promise<void> {
  const permission = await Notification.requestPermission();
  if (permission !== 'granted') return showPushState(section, permission === 'denied' ? 'blocked' : 'off');
  await subscribe(form);
  form.submit();
}

async function hashEndpoint({ endpoint }: PushSubscription): Promise<string> {
  const digest = await crypto.subtle.digest('SHA-256', new TextEncoder().encode(endpoint));
  return btoa(String.fromCodePoint(...new Uint8Array(digest)));
}

/**
 * Works out whether alerts are on for this device. If the browser has changed or lost the subscription, it is renewed
 * here, because not every browser tells the worker.
 */
async function detectPushState(section: HTMLElement): Promise<State> {
  if (!('serviceWorker' in navigator && 'PushManager' in window && 'Notification' in window)) return 'unsupported';
  if (Notification.permission === 'denied') return 'blocked';
  const { endpointHash } = section.dataset;
  if (endpointHash === undefined || Notification.permission !== 'granted') return 'off';
  const registration = await navigator.serviceWorker.getRegistration(SCOPE);
  if (!registration) return 'off';
  // Check for a newer worker here, since no page load triggers that check. Offline, the old worker stays.
  void registration.update().catch(() => undefined);
  const subscription = await registration.pushManager.getSubscription();
  if (subscription && (await hashEndpoint(subscription)) === endpointHash) return 'on';
  const renewed = await renewSubscription(registration.pushManager);
  section.querySelector('[data-when="on"] form')?.setAttribute('action', `/my-page/push/${renewed}/end`);
  return 'on';
}

const section = document.querySelector<HTMLElement>('#alerts');
const form = section?.querySelector<HTMLFormElement>('form[data-key]');
const button = form?.querySelector('button');
if (section && form && button) {
  void detectPushState(section)
    .catch((): State => 'off')
    .then((state) => showPushState(section, state));
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    button.disabled = true;
    void switchAlertsOn(section, form)
      .catch(() => showPushState(section, 'failed'))
      .finally(() => (button.disabled = false));
  });
}
