// Keeps a page up with the log. What is new waits for a tap, since nothing may move under a finger; the wall changes by itself.
import { deliver, unsentBy } from './alarm/unsent.ts';
import { forgetCopiesExcept } from './copy.ts';
import { follow } from './feed.ts';
import { workerAddress } from './worker-address.ts';

const { body, documentElement: root } = document;
const shown = Number(body.dataset['position']);
const isWall = root.classList.contains('wall');
/** Where nothing is typed and somebody waits for others, as on the wall, the page changes by itself. */
const turns = isWall || document.querySelector('[data-live="page"]') !== null;
const isPast = root.classList.contains('then');
const entry = document.querySelector<HTMLElement>('[data-live="entry"]');
const number = new Intl.NumberFormat({ de: 'de-DE', pt: 'pt-PT' }[root.lang] ?? 'en-GB');
/** Entries come in crowds: so long is waited for the next, ms. */
const CALM = 400;
/** So old the wall becomes at most, ms. */
const FRESH = 300_000;

let head = shown;
let button: HTMLButtonElement | undefined;
/** Whoever is writing loses nothing: the page is loaded anew only when they have sent it. */
let isWriting = false;
let timer: ReturnType<typeof setTimeout> | undefined;

function offered(): HTMLButtonElement {
  const made = document.createElement('button');
  made.className = 'btn fresh';
  made.addEventListener('click', () => location.reload());
  body.append(made);
  return made;
}

function tell(): void {
  if (turns) return location.reload();
  if (isWriting) return;
  if (entry) entry.textContent = entry.textContent?.replace(/\d[\d.,]*/, number.format(head)) ?? '';
  button ??= offered();
  button.textContent = (body.dataset['news'] ?? '').replace('#', number.format(head - shown));
}

function arrived(position: number): void {
  if (!(position > head)) return;
  head = position;
  clearTimeout(timer);
  timer = setTimeout(tell, CALM);
}

/** Browsers open six connections to a service at most: with a feed for each tab, the seventh page would not load. Phones that cannot share one keep it while the page is seen. */
function listen(): void {
  if ('SharedWorker' in window) {
    const { port } = new SharedWorker(workerAddress('feed'));
    port.onmessage = ({ data }: MessageEvent<number>) => arrived(data);
    return;
  }
  let end: (() => void) | undefined;
  const turn = (): void => {
    end?.();
    end = document.hidden ? undefined : follow(arrived);
  };
  document.addEventListener('visibilitychange', turn);
  turn();
}

document.addEventListener('input', () => {
  isWriting = true;
  button?.remove();
});

// What was refused is read out, and mended from there.
document.getElementById('mend')?.focus();

// An error page may not know who is signed in, and then names no reader.
if ('reader' in body.dataset) void forgetCopiesExcept(body.dataset['reader']);

// An alarm whose page was closed before the network came back.
for (const alarm of unsentBy(body.dataset['reader'])) void deliver(alarm);

if (!isPast && shown > 0) listen();

// The wall's clocks go on while nothing happens. A service that does not answer is left alone: the browser's own page of an error would stay for good.
if (isWall)
  setInterval(
    () =>
      void fetch(location.href, { method: 'HEAD' }).then(
        ({ ok }) => ok && location.reload(),
        () => undefined,
      ),
    FRESH,
  );
