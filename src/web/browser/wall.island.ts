// Keeps the wall up to date by asking for its own address, which is all that a screen link opens. It swaps the content
// instead of reloading, because nobody is there to get a screen out of an error page.
import { keepAsking } from './back-off.ts';
import { fetchPage, isUpgraded } from './fetch-page.ts';
import { showStaleness, STALE_HEADER } from './staleness.ts';

const SECOND = 1_000;
const POLL_INTERVAL = 5 * SECOND;
/** One lost request is not worth a warning. */
const STALE_AFTER = 15 * SECOND;

const UNITS = [
  ['day', 86_400 * SECOND],
  ['hour', 3_600 * SECOND],
  ['minute', 60 * SECOND],
] as const;

const warning = Object.assign(document.createElement('p'), { className: 'stale', role: 'status' });
let wall = document.querySelector('main') as HTMLElement;
let confirmedAt = Date.now();

function askForWall(): Promise<XMLHttpRequest> {
  const address = new URL(location.href);
  address.searchParams.set('edition', wall.dataset['edition'] ?? '');
  return fetchPage(address);
}

function show(page: Document, content: HTMLElement): void {
  // The service has just answered, so a reload is safe.
  if (isUpgraded(page)) return location.reload();
  wall.replaceWith(content);
  wall = content;
}

function warnOfAge(): void {
  const age = Date.now() - confirmedAt;
  if (age < STALE_AFTER || !('edition' in wall.dataset)) return;
  const [unit, length] = UNITS.find(([, ms]) => age >= ms) ?? ['second', SECOND];
  const ago = new Intl.RelativeTimeFormat(document.documentElement.lang).format(-Math.floor(age / length), unit);
  warning.textContent = wall.dataset['stale']?.replace('#', ago) ?? '';
  if (!warning.isConnected) wall.append(warning);
}

function goBlank(): void {
  const sentence = Object.assign(document.createElement('h1'), { textContent: wall.dataset['revoked'] });
  wall.replaceChildren(sentence);
  delete wall.dataset['edition'];
}

/** A revoked link counts as a failure. It is still tried now and then, in case the service was being restored. */
async function poll(): Promise<boolean> {
  const answer = await askForWall();
  const { status, responseXML: page } = answer;
  // A captive portal or a maintenance page answers 200 too, but not with a wall.
  const content = status === 200 ? page?.querySelector<HTMLElement>('.wall main') : undefined;
  if (page && content) show(page, content);
  if (content || status === 204) {
    confirmedAt = Date.now();
    warning.remove();
    showStaleness(answer.getResponseHeader(STALE_HEADER));
    return true;
  }
  if (status === 401) goBlank();
  else warnOfAge();
  return false;
}

void keepAsking(POLL_INTERVAL, poll);
