// Makes the alarm buttons work on a bad connection. Shows advice at once, warns that the alarm is not sent yet, and
// retries.
import { keepAlarm } from './alarm/copy.ts';
import { deliver, drop, keep, unsentBy, type Delivery, type Unsent } from './alarm/unsent.ts';
import { newKey } from './new-key.ts';

const RETRY = 5_000;
/** An alarm whose request takes longer than this is shown as not sent. */
const SLOW = 3_000;

const all = (selector: string): HTMLElement[] => [...document.querySelectorAll<HTMLElement>(selector)];

const reader = document.body.dataset['reader'] ?? '';
/** The site id is read from the URL, because offline every label opens the same cached page. */
const site = /^\/alarm\/([0-9a-f-]{36})$/.exec(location.pathname)?.[1];

let unsent = unsentBy(reader);
let isSending = false;

function nameTheSite(): void {
  const heading = document.querySelector<HTMLElement>('[data-unnamed]');
  if (!heading || site === undefined) return;
  const link = document.querySelector(`.sites [data-sites~="${site}"]`);
  heading.textContent = link?.textContent ?? heading.dataset['unnamed'] ?? '';
  for (const list of all('.sites')) list.hidden = true;
}

function show(state: Delivery['state'] | 'sending'): void {
  for (const part of all('[data-state]')) part.hidden = !part.dataset['state']?.split(' ').includes(state);
}

function advise({ body }: Unsent): void {
  const plan = all('[data-advice="plan"]').find(({ dataset }) => body.site && dataset['sites']?.includes(body.site));
  for (const part of all('[data-advice]')) {
    const { advice } = part.dataset;
    part.hidden = advice === 'number' ? body.kind !== 'hurt' : plan ? part !== plan : advice !== body.kind;
  }
  for (const part of all('.alarm .tapped')) part.hidden = false;
  scrollTo(0, 0);
}

/** Sends all alarms in parallel, so that one hanging request does not delay the others. */
async function send(): Promise<void> {
  const sending = unsent;
  const slow = setTimeout(() => show('waiting'), SLOW);
  const deliveries = await Promise.all(sending.map(deliver));
  clearTimeout(slow);
  const settled = sending.filter((_, index) => ['sent', 'refused'].includes(deliveries[index]?.state ?? ''));
  unsent = unsent.filter((alarm) => !settled.includes(alarm));
  const outcome = deliveries.find(({ state }) => state !== 'sent') ?? deliveries.at(-1);
  // If a later alarm is still being sent, let its result decide what the page shows.
  if (!outcome || (outcome.state === 'sent' && unsent.length > 0)) return;
  show(outcome.state);
  if (outcome.state === 'sent') location.replace(outcome.page);
}

async function retry(): Promise<void> {
  if (isSending || unsent.length === 0) return;
  isSending = true;
  await send();
  isSending = false;
}

function tapped(event: SubmitEvent): void {
  const kind = (event.submitter as HTMLButtonElement | null)?.value;
  if (kind === undefined) return;
  event.preventDefault();
  const again = unsent.find(({ body }) => body.kind === kind && body.site === site);
  const alarm = again ?? { key: newKey(), reader, body: { kind, site, tappedAt: new Date().toISOString() } };
  if (!again) unsent = [...unsent, alarm];
  keep(alarm);
  advise(alarm);
  show('sending');
  void send();
}

const form = document.querySelector<HTMLFormElement>('form.tap');
if (form) {
  nameTheSite();
  form.addEventListener('submit', tapped);
  const [discard] = all('[data-discard]');
  discard?.addEventListener('click', () => {
    // Ask first: the discard button appears where the alarm buttons were, so a double tap could hit it.
    if (!confirm(discard.dataset['discard'])) return;
    unsent.forEach(drop);
    location.reload();
  });
  for (const event of ['online', 'visibilitychange']) addEventListener(event, () => void retry());
  setInterval(() => void retry(), RETRY);
  const latest = unsent.at(-1);
  if (latest) {
    advise(latest);
    show('sending');
    void retry();
  }
}
void keepAlarm();
