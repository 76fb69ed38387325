// Sends Standard Webhooks. The operator chooses the addresses, so local ones, such as a siren's, are allowed.
import { systemClock } from '#kernel';
import { isSuccess, sendHttpPost, type Attempt } from './http-post.ts';
import type { WebhookTarget } from '../webhook-option/index.ts';

/**
 * Posts one webhook, signed if it has a secret. Every failure is reported as retryable, except HTTP 410, which
 * means that the receiver does not want this alert.
 */
export async function sendWebhook({ url, secret }: WebhookTarget, id: string, payload: object): Promise<Attempt> {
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
  const answer = await sendHttpPost({ url, headers, body: Buffer.from(body) });
  if (!('status' in answer)) return { cause: 'Unavailable' };
  return isSuccess(answer.status) ? {} : { cause: answer.status === 410 ? 'Refused' : 'Unavailable', ...answer };
}
