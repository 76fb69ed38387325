// The five buttons on a bad line: shows what to do at once, says that nobody has been told yet, and keeps trying.
import { keepAlarm } from './alarm/copy.ts';
import { deliver, drop, keep, unsentBy, type Delivery, type Unsent } from './alarm/unsent.ts';
import { newKey } from './new-key.ts';

/** ms between tries */
const RETRY = 5_000;
/** A request that takes longer than this is shown as not sent, ms. */
const SLOW = 3_000;

const all = (selector: string): HTMLElement[] => [...document.querySelectorAll<HTMLElement>(selector)];

const reader = document.body.dataset['reader'] ?? '';
/** From the address, because without a network every label opens the same copy. */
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

/** Sends all alarms side by side, so that one that hangs holds up no other. */
async function send(): Promise<void> {
  const sending = unsent;
  const slow = setTimeout(() => show('waiting'), SLOW);
  const deliveries = await Promise.all(sending.map(deliver));
  clearTimeout(slow);
  const settled = sending.filter((_, index) => ['sent', 'refused'].includes(deliveries[index]?.state ?? ''));
  unsent = unsent.filter((alarm) => !settled.includes(alarm));
  const outcome = deliveries.find(({ state }) => state !== 'sent') ?? deliveries.at(-1);
  // A later tap is still on its way, and has the last word.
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
    // It appears where the buttons were, so a double tap could hit it.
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
