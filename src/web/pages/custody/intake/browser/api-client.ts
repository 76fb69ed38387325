// The yard app's HTTP requests. Each throws unless the server gives a definite answer.
import { YARD_DATA, type Entry, type EntryResult, type Yard, type YardWords } from '#web/pages/custody/intake/screens';
import { timeLimit } from '#web/browser/time-limit.ts';
import { REFRESH, sentBy } from '#web/browser/phone/requests.ts';
import { findZoneOfDateCheck, reportToday } from '#web/browser/date-check.ts';
import { isOwnPage } from '#web/browser/copy.ts';

const TIMEOUT_MS = 20_000;
const PHOTO_TIMEOUT_MS = 180_000;

/** HTTP statuses that mean the request's body is at fault. */
const BAD_CONTENT = [400, 413, 415, 422];
const FINAL = [...BAD_CONTENT, 403, 404, 409];

/** The service answers, but takes nothing until its clock has been checked. */
export class ClockInDoubt extends Error {}

/**
 * `yard` is undefined if no member is signed in.
 * @param waiting the other people whose entries wait on this phone
 */
export async function fetchYard(waiting: readonly string[]): Promise<{
  readonly yard: Yard | undefined;
  readonly html: string;
  readonly headers: Headers;
}> {
  const query = waiting.length > 0 ? `?waiting=${waiting.join()}` : '';
  const answer = await fetch(`/yard${query}`, { headers: REFRESH, signal: timeLimit(TIMEOUT_MS) });
  const html = await answer.text();
  if (answer.status === 503 && html.includes('class="clock-doubt"')) throw new ClockInDoubt();
  if (!answer.ok || !isOwnPage(html)) throw new Error(`the yard did not answer: ${answer.status}`);
  // After a gap, the service takes no entry until a browser agrees with its date.
  const zone = findZoneOfDateCheck(html);
  if (zone !== undefined && (await reportToday(zone)) !== 'agreed') throw new ClockInDoubt();
  const json = new RegExp(`id="${YARD_DATA}">([^<]+)`).exec(html)?.[1];
  return { yard: json === undefined ? undefined : (JSON.parse(json) as Yard), html, headers: answer.headers };
}

/** Returns the JSON response, or the HTTP status if the request is permanently refused. */
async function postOrStatus<T>(
  path: string,
  headers: Record<string, string>,
  body: Blob | string,
  timeoutMs: number,
): Promise<T | number> {
  const answer = await fetch(path, { method: 'POST', headers, body, signal: timeLimit(timeoutMs) });
  if (FINAL.includes(answer.status)) return answer.status;
  if (!answer.ok) throw new Error(`${path} answered ${answer.status}`);
  return (await answer.json()) as T;
}

export async function sendEntry(sent: Entry, words: YardWords): Promise<EntryResult> {
  const { key, keeper, takenOver, at, draft, photo } = sent;
  const toRefusedResult = (status: number, badContent: string): EntryResult => ({
    state: 'refused',
    why: BAD_CONTENT.includes(status) ? badContent : `${words.entries.turnedAway} (HTTP ${status})`,
  });
  const filed =
    photo &&
    (await postOrStatus<{ hash: string }>(
      '/evidence',
      { 'idempotency-key': `${key}-photo`, ...sentBy(keeper) },
      photo,
      PHOTO_TIMEOUT_MS,
    ));
  if (typeof filed === 'number') return toRefusedResult(filed, words.entries.badPhoto);
  const entry = {
    ...draft,
    keeper,
    earlierKeepers: takenOver?.from,
    occurredAt: new Date(at).toISOString(),
    body: { ...draft.body, evidence: filed && [filed.hash] },
  };
  // This is a page route, not an API route, so the router only finds it if `accept` includes HTML.
  const headers = {
    accept: 'application/json, text/html',
    'content-type': 'application/json',
    'idempotency-key': key,
    ...sentBy(keeper),
  };
  const outcome = await postOrStatus<EntryResult>('/yard/entries', headers, JSON.stringify(entry), TIMEOUT_MS);
  return typeof outcome === 'number' ? toRefusedResult(outcome, words.entries.unreadable) : outcome;
}
