// Standard Webhooks. The operator chooses their addresses, so they may be on the local network, as a siren is.
import { systemClock } from '#kernel';
import type { Outcome } from '../alert.ts';
import { isSuccess, post } from './posting.ts';
import type { WebhookTarget } from '../webhook-option/index.ts';

/** Every failure is worth another try, except 410, by which a receiver asks for no more. */
export async function sendWebhook({ url, secret }: WebhookTarget, id: string, payload: object): Promise<Outcome> {
  const { Webhook } = await import('standardwebhooks');
  const body = JSON.stringify(payload);
  // The real time, even if the service's clock is simulated: the receiver checks it.
  const now = systemClock.now();
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id,
    'webhook-timestamp': String(Math.floor(now / 1000)),
    'webhook-signature': new Webhook(secret).sign(id, new Date(now), body),
  };
  const status = await post({ url, headers, body: Buffer.from(body) });
  if (typeof status !== 'number') return { cause: 'Unavailable' };
  return isSuccess(status) ? {} : { cause: status === 410 ? 'Refused' : 'Unavailable', status };
}
