// Takes a page off a shared phone's screen once its reader is no longer using the phone. It also locks without a
// connection. The server refuses that reader's requests either way.
import { deliverAlarm, loadUnsentAlarms } from './alarm/unsent.ts';
import { forgetCopiesExcept } from './copy.ts';
import { READER_KEY, REFRESH, unsentKeyOf } from './phone/requests.ts';
import { keepTyped, noteEdit, restoreTyped } from './phone/typed.ts';
import { timeLimit } from './time-limit.ts';
import { tryStorage } from './try-storage.ts';

const CHECK_INTERVAL_MS = 20_000;
/** Somebody who typed this recently is not interrupted. Their form asks for the PIN when it is sent. */
const TYPING_PAUSE_MS = 120_000;
const PATIENCE_MS = 10_000;
const NOBODY = 'nobody';
/** The server treats a browser with this cookie as locked, records the lock, and clears the cookie at the next unlock. */
const LOCK_COOKIE = 'biolithic-locked=1';

const { body, documentElement: root } = document;
const reader = body.dataset['reader'];
const bar = document.querySelector<HTMLFormElement>('form.phone-bar');
const lockedScreen = document.querySelector<HTMLTemplateElement>('#locked');
const isAlarm = location.pathname.startsWith('/alarm');

let typedAt = 0;
let sentAt = 0;
let isCleared = false;
let isReachable = true;

const readAnnounced = () => tryStorage((storage) => storage.getItem(READER_KEY));
/** Who was last said to be using the phone. What was said before this page loaded is out of date. */
let announced = readAnnounced();

const isSending = (): boolean => Date.now() - sentAt < PATIENCE_MS;

/** Undefined without a connection, and null once the browser is no longer shared. */
const fetchReader = (): Promise<string | null | undefined> =>
  fetch('/phone/reader', { headers: REFRESH, signal: timeLimit(PATIENCE_MS) })
    .then(async (answer) => ((await answer.json()) as { readonly reader?: string | null }).reader)
    .catch(() => undefined);

function clearScreen(): void {
  if (isCleared || !lockedScreen) return;
  isCleared = true;
  keepTyped();
  body.replaceChildren(lockedScreen.content);
  document.title = body.querySelector('h1')?.textContent ?? '';
}

async function applyReader(current: string): Promise<void> {
  if (current !== reader) clearScreen();
  tryStorage((storage) => storage.setItem(READER_KEY, current));
  announced = current;
  await forgetCopiesExcept(current);
  // A locked phone has an alarm page of its own, which goes on sending.
  if (isCleared && isAlarm) location.reload();
}

async function check(): Promise<void> {
  if (document.cookie.includes(LOCK_COOKIE)) await applyReader(NOBODY);
  const latest = readAnnounced();
  if (latest && latest !== announced && !isSending()) await applyReader(latest);
  const current = await fetchReader();
  isReachable = current !== undefined;
  // A form that is on its way may itself have locked the phone, and leads to the right page.
  if (current === undefined || (isSending() && !isCleared)) return;
  if (current === null) return location.replace('/');
  await applyReader(current);
  if (isAlarm) return;
  if (isCleared) location.replace(bar?.dataset['names'] ?? '/phone');
  else for (const alarm of loadUnsentAlarms(reader)) void deliverAlarm(alarm);
}

const isOffline = (): boolean => !navigator.onLine || !isReachable;

function lock(event: Event): void {
  if (isOffline() && !confirm(bar?.dataset['offline'])) return event.preventDefault();
  const [prefix, secure] = location.protocol === 'https:' ? ['__Host-', '; Secure'] : ['', ''];
  document.cookie = `${prefix}${LOCK_COOKIE}; Path=/; SameSite=Lax; Max-Age=34560000${secure}`;
  if (!document.cookie.includes(LOCK_COOKIE)) return;
  event.preventDefault();
  void check();
}

bar?.addEventListener('submit', lock);
// The list of names needs a connection.
bar?.querySelector('a')?.addEventListener('click', (event) => isOffline() && lock(event));

document.addEventListener('input', (event) => {
  [typedAt, sentAt] = [Date.now(), 0];
  noteEdit(event);
});

// A PIN counts once and a ballot locks, so a double tap would only throw the first answer away.
document.addEventListener('submit', (event) => {
  if (event.defaultPrevented) return;
  if (isSending() && (event.target as Element).querySelector('.pin, .c')) event.preventDefault();
  else sentAt = Date.now();
});

// Browsers may keep a whole page in memory for Back.
addEventListener('pagehide', () => (root.hidden = true));
addEventListener('pageshow', ({ persisted }) => persisted && location.reload());

addEventListener('storage', ({ key }) => key === READER_KEY && void check());
document.addEventListener('visibilitychange', () => document.hidden || void check());
setInterval(() => (isCleared || Date.now() - typedAt > TYPING_PAUSE_MS) && void check(), CHECK_INTERVAL_MS);
addEventListener('online', () => {
  isReachable = true;
  if (isCleared || !bar) void check();
});

if (tryStorage((storage) => storage.getItem(unsentKeyOf(reader))) === 'true')
  document.querySelector('.unsent-entries')?.removeAttribute('hidden');
restoreTyped();
void check();
