// Stores and delivers unsent alarms. Each alarm is stored first, then retried unchanged with the same idempotency key
// until the server answers.

export interface Unsent {
  readonly key: string;
  readonly reader: string;
  readonly body: { readonly kind: string; readonly site: string | undefined; readonly tappedAt: string };
}

export type Delivery =
  | { readonly state: 'sent'; readonly page: string }
  | { readonly state: 'waiting' | 'signed-out' | 'refused' };

const PREFIX = 'alarm:';

const PATIENCE = 15_000;

/** HTTP statuses for which a retry would not help. */
const FINAL = [400, 403, 404, 409, 422];

/** A browser that refuses to store anything must still send the alarm. */
function ifStorable<T>(work: (storage: Storage) => T): T | undefined {
  try {
    return work(localStorage);
  } catch (error) {
    console.info('Alarms are kept only while this page is open.', error);
    return undefined;
  }
}

export const keep = (alarm: Unsent): void =>
  ifStorable((storage) => storage.setItem(PREFIX + alarm.key, JSON.stringify(alarm)));

export const drop = ({ key }: Unsent): void => ifStorable((storage) => storage.removeItem(PREFIX + key));

export const unsentBy = (reader: string | undefined): Unsent[] =>
  (ifStorable((storage) => Object.entries<string>(storage)) ?? [])
    .flatMap(([name, json]) => (name.startsWith(PREFIX) ? (JSON.parse(json) as Unsent) : []))
    .filter((alarm) => alarm.reader === reader)
    .sort((a, b) => a.body.tappedAt.localeCompare(b.body.tappedAt));

async function post({ key, body }: Unsent): Promise<Delivery> {
  const answer = await fetch('/incidents', {
    method: 'POST',
    headers: { accept: 'application/json', 'content-type': 'application/json', 'idempotency-key': key },
    body: JSON.stringify(body),
    signal: AbortSignal.timeout(PATIENCE),
  });
  // This throws on a Wi-Fi hotspot's sign-in page, which is not JSON, so the alarm is retried.
  const { events } = (await answer.json()) as { readonly events: readonly [{ data: { incident: string } }] };
  if (answer.ok) return { state: 'sent', page: `/incidents/${events[0].data.incident}` };
  if (answer.status === 401) return { state: 'signed-out' };
  return { state: FINAL.includes(answer.status) ? 'refused' : 'waiting' };
}

export async function deliver(alarm: Unsent): Promise<Delivery> {
  const delivery = await post(alarm).catch((): Delivery => ({ state: 'waiting' }));
  if (delivery.state === 'sent' || delivery.state === 'refused') drop(alarm);
  return delivery;
}
