// Sends Standard Webhooks. The operator chooses the addresses, so local ones, such as a siren's, are allowed.
import { systemClock } from '#kernel';
import type { SendResult } from '../alert.ts';
import { isSuccess, sendHttpPost } from './http-post.ts';
import type { WebhookTarget } from '../webhook-option/index.ts';

/**
 * Posts one webhook, signed if it has a secret. Every failure is reported as retryable, except HTTP 410, which
 * means that the receiver wants no more.
 */
export async function sendWebhook({ url, secret }: WebhookTarget, id: string, payload: object): Promise<SendResult> {
  const { Webhook } = await import('standardwebhooks');
  const body = JSON.stringify(payload);
  // Use the real time even if the service's clock is simulated, because the receiver checks the timestamp.
  const now = systemClock.now();
  const headers = {
    'content-type': 'application/json',
    'webhook-id': id,
    'webhook-timestamp': String(Math.floor(now / 1000)),
    ...(secret !== undefined && { 'webhook-signature': new Webhook(secret).sign(id, new Date(now), body) }),
  };
  const status = await sendHttpPost({ url, headers, body: Buffer.from(body) });
  if (typeof status !== 'number') return { cause: 'Unavailable' };
  return isSuccess(status) ? {} : { cause: status === 410 ? 'Refused' : 'Unavailable', status };
}
