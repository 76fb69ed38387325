// Stores and delivers unsent alarms. Each alarm is stored first, then retried unchanged with the same idempotency key
// until the server answers.

export interface UnsentAlarm {
  readonly key: string;
  readonly reader: string;
  readonly body: { readonly kind: string; readonly site: string | undefined; readonly tappedAt: string };
}

export type Delivery =
  | { readonly state: 'sent'; readonly page: string }
  | { readonly state: 'waiting' | 'signed-out' | 'refused' };

const PREFIX = 'alarm:';

const REQUEST_TIMEOUT_MS = 15_000;

/** HTTP statuses for which a retry would not help. */
const FINAL_STATUSES = [400, 403, 404, 409, 422];

/** A browser that refuses to store anything must still send the alarm. */
function tryStorage<T>(work: (storage: Storage) => T): T | undefined {
  try {
    return work(localStorage);
  } catch (error) {
    console.info('Alarms are kept only while this page is open.', error);
    return undefined;
  }
}

export const storeAlarm = (alarm: UnsentAlarm): void =>
  tryStorage((storage) => storage.setItem(PREFIX + alarm.key, JSON.stringify(alarm)));

export const removeStoredAlarm = ({ key }: UnsentAlarm): void =>
  tryStorage((storage) => storage.removeItem(PREFIX + key));

export const loadUnsentAlarms = (reader: string | undefined): UnsentAlarm[] =>
  (tryStorage((storage) => Object.entries<string>(storage)) ?? [])
    .flatMap(([name, json]) => (name.startsWith(PREFIX) ? (JSON.parse(json) as UnsentAlarm) : []))
    .filter((alarm) => alarm.reader === reader)
    .sort((a, b) => a.body.tappedAt.localeCompare(b.body.tappedAt));

async function postAlarm({ key, body }: UnsentAlarm): Promise<Delivery> {
  const answer = await fetch('/incidents', {
    method: 'POST',
    headers: { accept: 'application/json', 'content-type': 'application/json', 'idempotency-key': key },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
  });
  // This throws on a Wi-Fi hotspot's sign-in page, which is not JSON, so the alarm is retried.
  const { events } = (await answer.json()) as { readonly events: readonly [{ data: { incident: string } }] };
  if (answer.ok) return { state: 'sent', page: `/incidents/${events[0].data.incident}` };
  if (answer.status === 401) return { state: 'signed-out' };
  return { state: FINAL_STATUSES.includes(answer.status) ? 'refused' : 'waiting' };
}

export async function deliverAlarm(alarm: UnsentAlarm): Promise<Delivery> {
  const delivery = await postAlarm(alarm).catch((): Delivery => ({ state: 'waiting' }));
  if (delivery.state === 'sent' || delivery.state === 'refused') removeStoredAlarm(alarm);
  return delivery;
}
