// Offers a reload button when new events arrive, so that nothing moves while the user taps. A page marked
// `data-live` updates by itself instead.
import { deliverAlarm, loadUnsentAlarms } from './alarm/unsent.ts';
import { forgetCopiesExcept } from './copy.ts';
import { followLog, type LogNews } from './feed.ts';
import { padTicks } from './pad-ticks.ts';
import { showStaleness } from './staleness.ts';
import { findLiveParts, updateInPlace } from './update-in-place.ts';
import { workerAddress } from './worker-address.ts';
import { isSharedPhone } from './phone/requests.ts';
import { leaveOnceShared } from './phone/leave-once-shared.ts';

const { body, documentElement: root } = document;
const shown = Number(body.dataset['position']);
/** True where a whole hall has the page open, and other people's ballots and check-ins must not update it. */
const isQuiet = body.dataset['follows'] === 'quiet';
const isPast = root.classList.contains('then');
/** Events arrive in bursts, so wait this long for the next one before updating the page. */
const DEBOUNCE_MS = 400;

let head = shown;
let button: HTMLButtonElement | undefined;
/** Once the user starts typing, no reload is offered, so that their text is not lost. */
let isWriting = false;
let timer: ReturnType<typeof setTimeout> | undefined;

function addReloadButton(): HTMLButtonElement {
  const made = document.createElement('button');
  made.className = 'btn fresh';
  made.textContent = body.dataset['news'] ?? '';
  made.addEventListener('click', () => location.reload());
  body.append(made);
  return made;
}

function announceNewEvents(): void {
  if (isWriting) return;
  button ??= addReloadButton();
}

function onLogPosition(position: number): void {
  if (!(position > head)) return;
  head = position;
  if (findLiveParts(document).length > 0) return void updateInPlace(position);
  clearTimeout(timer);
  timer = setTimeout(announceNewEvents, DEBOUNCE_MS);
}

const onNews = (news: LogNews): void =>
  'position' in news ? onLogPosition(news.position) : showStaleness(news.staleSince);

/**
 * Tabs share one feed: browsers allow six connections per host, so a feed per tab would block the seventh tab. Without
 * SharedWorker, and for a quiet feed, which is one page's own, a tab connects only while it is visible.
 */
function subscribeToFeed(): void {
  if ('SharedWorker' in window && !isQuiet) {
    const { port } = new SharedWorker(workerAddress('feed'));
    port.onmessage = ({ data }: MessageEvent<LogNews>) => onNews(data);
    return;
  }
  let end: (() => void) | undefined;
  const syncWithVisibility = (): void => {
    end?.();
    end = document.hidden ? undefined : followLog(onNews, isQuiet ? head : undefined);
  };
  document.addEventListener('visibilitychange', syncWithVisibility);
  syncWithVisibility();
}

document.addEventListener('input', () => {
  isWriting = true;
  button?.remove();
});

// A field for a time names the published reports that the chosen day falls into.
document.addEventListener('input', ({ target }) => {
  if (!(target instanceof HTMLInputElement) || target.name !== 'when') return;
  const day = target.value.slice(0, 10);
  for (const note of target.form?.querySelectorAll<HTMLElement>('.published[data-to]') ?? []) {
    const { from = '', to = '' } = note.dataset;
    note.hidden = day < from || to < day;
  }
});

// Offer no reload while a form is on its way, because it would cancel that form.
document.addEventListener('submit', () => (isWriting = true));

// This is here because a ballot can arrive with an update, on a page that had none.
document.addEventListener('formdata', padTicks);

// Focus the error summary, so that screen readers announce it and the user can start correcting from there.
document.getElementById('mend')?.focus();

// An error page may not know who is signed in. It then has no `reader`, and the offline copies are kept.
if ('reader' in body.dataset) void forgetCopiesExcept(body.dataset['reader']);

// A shared phone's own script does both.
if (!isSharedPhone()) {
  // Send any alarms whose page was closed before the network came back.
  for (const alarm of loadUnsentAlarms(body.dataset['reader'])) void deliverAlarm(alarm);
  if ((body.dataset['reader'] ?? 'nobody') !== 'nobody') leaveOnceShared();
}

if (!isPast && shown > 0 && body.dataset['follows'] !== 'none') subscribeToFeed();
