// The phone's requests. Each throws unless it has a definite answer.
import { YARD_DATA, type Entry, type Outcome, type Yard, type YardWords } from '#custody/intake/pages/screens';

/** ms */
const PATIENCE = 20_000;
const PATIENCE_FOR_PHOTOS = 180_000;

/** Statuses that sending the same request again would not change. The first are about what was sent. */
const BAD_CONTENT = [400, 413, 415, 422];
const FINAL = [...BAD_CONTENT, 403, 404, 409];

/** `yard` is undefined if no member is signed in. */
export async function fetchYard(): Promise<{
  readonly yard: Yard | undefined;
  readonly html: string;
  readonly headers: Headers;
}> {
  const answer = await fetch('/yard', { headers: { accept: 'text/html' }, signal: AbortSignal.timeout(PATIENCE) });
  const html = await answer.text();
  // A hotspot's sign-in page is no answer from the service.
  if (!answer.ok || !html.includes('data-position=')) throw new Error(`the yard did not answer: ${answer.status}`);
  const json = new RegExp(`id="${YARD_DATA}">([^<]+)`).exec(html)?.[1];
  return { yard: json === undefined ? undefined : (JSON.parse(json) as Yard), html, headers: answer.headers };
}

/** Gives the status if the request is refused for good. */
async function post<T>(
  path: string,
  headers: Record<string, string>,
  body: Blob | string,
  patience: number,
): Promise<T | number> {
  const answer = await fetch(path, { method: 'POST', headers, body, signal: AbortSignal.timeout(patience) });
  if (FINAL.includes(answer.status)) return answer.status;
  if (!answer.ok) throw new Error(`${path} answered ${answer.status}`);
  return (await answer.json()) as T;
}

export async function send({ key, keeper, at, draft, photo }: Entry, words: YardWords): Promise<Outcome> {
  const refused = (status: number, badContent: string): Outcome => ({
    state: 'refused',
    why: BAD_CONTENT.includes(status) ? badContent : `${words.entries.turnedAway} (HTTP ${status})`,
  });
  const filed =
    photo &&
    (await post<{ hash: string }>('/evidence', { 'idempotency-key': `${key}-photo` }, photo, PATIENCE_FOR_PHOTOS));
  if (typeof filed === 'number') return refused(filed, words.entries.badPhoto);
  const entry = {
    ...draft,
    keeper,
    occurredAt: new Date(at).toISOString(),
    body: { ...draft.body, evidence: filed && [filed.hash] },
  };
  // The route belongs to the pages, not to the API, and is found by the type that browsers ask for.
  const headers = { accept: 'application/json, text/html', 'content-type': 'application/json', 'idempotency-key': key };
  const outcome = await post<Outcome>('/yard/entries', headers, JSON.stringify(entry), PATIENCE);
  return typeof outcome === 'number' ? refused(outcome, words.entries.unreadable) : outcome;
}
