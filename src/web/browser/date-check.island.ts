// Answers the service's question about the date. People see it only if this browser's clock disagrees.
import { reportToday, todayIn } from './date-check.ts';

function showOwnDate(check: HTMLElement): void {
  const line = check.querySelector<HTMLElement>('[data-own-date]');
  const format = { dateStyle: 'long', timeZone: check.dataset['zone'] ?? 'UTC' } as const;
  const day = new Intl.DateTimeFormat(check.dataset['locale'], format).format(Date.now());
  if (line) line.textContent = line.dataset['ownDate']?.replace('…', day) ?? '';
  // A tap in a hurry must not overrule a clock that is probably right.
  check.querySelector('button')?.remove();
  check.querySelector('[data-if-different]')?.removeAttribute('hidden');
  check.hidden = false;
}

/** The page was made for the time before the gap. */
function reloadIfUntouched(check: HTMLElement): void {
  const isTyping = document.activeElement?.matches('input, textarea, select') ?? false;
  if (check.dataset['dateCheck'] === 'reload' && !isTyping) location.reload();
}

async function answer(check: HTMLElement): Promise<void> {
  if (check.dataset['dateCheck'] === 'send') {
    const agrees = check.dataset['today'] === todayIn(check.dataset['zone']);
    return agrees ? check.querySelector('form')?.submit() : showOwnDate(check);
  }
  // The service compares the dates, because this page may be a saved copy.
  const outcome = await reportToday(check.dataset['zone']).catch(() => 'failed');
  if (outcome === 'differs') showOwnDate(check);
  if (outcome === 'agreed') reloadIfUntouched(check);
}

const check = document.querySelector<HTMLElement>('[data-date-check]');
if (check) void answer(check);
