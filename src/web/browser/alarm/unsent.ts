// Stores and delivers unsent alarms. Each alarm is stored first, then retried unchanged with the same idempotency key
// until the server answers.
import { timeLimit } from '../time-limit.ts';
import { isSharedPhone, sentBy } from '../phone/requests.ts';
import { tryStorage } from '../try-storage.ts';
import { correctedNow } from './slow-clock.ts';

export interface UnsentAlarm {
  readonly key: string;
  readonly reader: string;
  readonly body: { readonly kind: string; readonly site: string | undefined; readonly tappedAt: string };
  /** True if the service's clock is simulated. The browser's time would then make the alarm look late. */
  readonly isInTrial?: boolean;
}

export type Delivery =
  | { readonly state: 'sent'; readonly page: string }
  | { readonly state: 'waiting' | 'signed-out' | 'refused' };

const PREFIX = 'alarm:';

const REQUEST_TIMEOUT_MS = 15_000;

/** An alarm that a phone has kept for longer would only sound the sirens for something that is over. */
const MAX_AGE_MS = 12 * 3_600_000;

/** HTTP statuses for which a retry would not help. */
const FINAL_STATUSES = [400, 403, 404, 409, 422];

export const storeAlarm = (alarm: UnsentAlarm): void =>
  tryStorage((storage) => storage.setItem(PREFIX + alarm.key, JSON.stringify(alarm)));

export const removeStoredAlarm = ({ key }: UnsentAlarm): void =>
  tryStorage((storage) => storage.removeItem(PREFIX + key));

const isStale = ({ body }: UnsentAlarm): boolean => correctedNow() - Date.parse(body.tappedAt) > MAX_AGE_MS;

export function loadUnsentAlarms(reader: string | undefined): UnsentAlarm[] {
  const stored = (tryStorage((storage) => Object.entries<string>(storage)) ?? []).flatMap(([name, json]) =>
    name.startsWith(PREFIX) ? (JSON.parse(json) as UnsentAlarm) : [],
  );
  stored.filter(isStale).forEach(removeStoredAlarm);
  return stored
    .filter((alarm) => (alarm.reader === reader || isSharedPhone()) && !isStale(alarm))
    .sort((a, b) => a.body.tappedAt.localeCompare(b.body.tappedAt));
}

async function readDelivery(answer: Response): Promise<Delivery> {
  if (answer.url.startsWith(`${location.origin}/phone/alarm?`)) return { state: 'sent', page: answer.url };
  // A Wi-Fi hotspot's sign-in page is not JSON, so the alarm is retried.
  const body: { readonly events?: readonly { data: { incident: string } }[] } | undefined = await answer
    .json()
    .catch(() => undefined);
  if (!body) return { state: 'waiting' };
  const raised = body.events?.[0];
  if (answer.ok && raised) return { state: 'sent', page: `/incidents/${raised.data.incident}` };
  if (answer.status === 401) return { state: 'signed-out' };
  return { state: FINAL_STATUSES.includes(answer.status) ? 'refused' : 'waiting' };
}

/** Only a request that gets no answer counts as waiting. A fault in this script rejects, because waiting will not mend it. */
function postAlarm(
  { key, body, isInTrial }: UnsentAlarm,
  path: string,
  headers: Record<string, string>,
): Promise<Delivery> {
  const request = new Request(path, {
    method: 'POST',
    headers: { ...headers, 'content-type': 'application/json', 'idempotency-key': key },
    body: JSON.stringify(isInTrial ? { ...body, tappedAt: undefined } : body),
    signal: timeLimit(REQUEST_TIMEOUT_MS),
  });
  return fetch(request).then(readDelivery, (): Delivery => ({ state: 'waiting' }));
}

/** If its author is not using a shared phone, the alarm goes out as from the locked phone. */
export async function deliverAlarm(alarm: UnsentAlarm): Promise<Delivery> {
  const isOwn = alarm.reader !== 'nobody' && alarm.reader === document.body.dataset['reader'];
  const own = isOwn && (await postAlarm(alarm, '/incidents', { accept: 'application/json', ...sentBy(alarm.reader) }));
  const isLocked = !own || (own.state === 'signed-out' && isSharedPhone());
  const delivery = isLocked ? await postAlarm(alarm, '/alarm', { accept: 'text/html', ...sentBy('nobody') }) : own;
  if (delivery.state === 'sent' || delivery.state === 'refused') removeStoredAlarm(alarm);
  return delivery;
}
