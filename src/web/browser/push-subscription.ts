// Subscribes the browser to push messages, for My page and for the push worker.
import { newIdempotencyKey } from './new-key.ts';

const ROUTE = '/my-page/push';

/** Returns the browser's subscription, in the form that the server takes. It makes one only if there is none. */
export async function subscribeWithKey(pushManager: PushManager, applicationServerKey: string) {
  const { endpoint, keys } = (await pushManager.subscribe({ userVisibleOnly: true, applicationServerKey })).toJSON();
  return { endpoint, p256dh: keys?.['p256dh'], auth: keys?.['auth'] };
}

async function ask<T>(init: RequestInit = {}): Promise<T> {
  const headers = {
    accept: 'application/json',
    'content-type': 'application/json',
    'idempotency-key': newIdempotencyKey(),
  };
  const response = await fetch(ROUTE, { ...init, headers });
  if (!response.ok) throw new Error(`${ROUTE} answered ${response.status}`);
  return response.json();
}

/**
 * Gives the server the browser's current subscription in place of its old one.
 * @returns the id of the new subscription
 * @throws Error if the browser is offline or signed out, or alerts were switched off
 */
export async function renewSubscription(pushManager: PushManager): Promise<string> {
  const { publicKey, signIn } = await ask<{ publicKey: string; signIn: string }>();
  const body = JSON.stringify({ ...(await subscribeWithKey(pushManager, publicKey)), signIn });
  const { events } = await ask<{ events: { data: { subscription: string } }[] }>({ method: 'PUT', body });
  return events.pop()?.data.subscription ?? '';
}
