// Makes the alarm buttons work on a bad connection. Shows advice at once, warns that the alarm is not sent yet, and
// retries. If this script fails, the form is posted without it.
import { patience } from '#engine/kernel/patience';
import { cacheAlarmPage } from './alarm/copy.ts';
import { correctedNow } from './alarm/slow-clock.ts';
import {
  deliverAlarm,
  removeStoredAlarm,
  storeAlarm,
  loadUnsentAlarms,
  type Delivery,
  type UnsentAlarm,
} from './alarm/unsent.ts';
import { newIdempotencyKey } from './new-key.ts';
import { watchButtons } from './send-form.ts';

const RETRY_INTERVAL_MS = 5_000;
/** An alarm whose request takes longer than this is shown as not sent. */
const SLOW_REQUEST_MS = 3_000;

const queryAll = (selector: string): HTMLElement[] => [...document.querySelectorAll<HTMLElement>(selector)];

const reader = document.body.dataset['reader'] ?? '';
/** The site id is read from the URL, because offline every label opens the same cached page. */
const site = /^\/alarm\/([0-9a-f-]{36})$/.exec(location.pathname)?.[1];

const isInTrial = document.querySelector('.alarm[data-trial]') !== null;

let unsent = loadUnsentAlarms(reader);
let isSending = false;

const findUnsent = (kind: string) => unsent.find(({ body }) => body.kind === kind && body.site === site);

function showSiteName(): void {
  const heading = document.querySelector<HTMLElement>('[data-unnamed]');
  if (!heading || site === undefined) return;
  const link = document.querySelector(`.sites [data-sites~="${site}"]`);
  heading.textContent = link?.textContent ?? heading.dataset['unnamed'] ?? '';
  for (const list of queryAll('.sites')) list.hidden = true;
}

function showDeliveryState(state: Delivery['state'] | 'sending'): void {
  for (const part of queryAll('[data-state]')) part.hidden = !part.dataset['state']?.split(' ').includes(state);
}

function showAdvice({ body }: UnsentAlarm): void {
  const plan = queryAll('[data-advice="plan"]').find(
    ({ dataset }) => body.site && dataset['sites']?.includes(body.site),
  );
  const wanted = [body.kind, body.kind === 'hurt' && 'number', !plan && 'no-plan'];
  for (const part of queryAll('[data-advice]'))
    part.hidden = part !== plan && !wanted.includes(part.dataset['advice'] ?? '');
  for (const part of queryAll('.alarm .tapped')) part.hidden = false;
  scrollTo(0, 0);
}

/** Sends all alarms in parallel, so that one hanging request does not delay the others. */
async function sendUnsentAlarms(): Promise<void> {
  const sending = unsent;
  const slow = setTimeout(() => showDeliveryState('waiting'), patience(SLOW_REQUEST_MS));
  const deliveries = await Promise.all(sending.map(deliverAlarm)).finally(() => clearTimeout(slow));
  const settled = sending.filter((_, index) => ['sent', 'refused'].includes(deliveries[index]?.state ?? ''));
  unsent = unsent.filter((alarm) => !settled.includes(alarm));
  const outcome = deliveries.find(({ state }) => state !== 'sent') ?? deliveries[deliveries.length - 1];
  // If a later alarm is still being sent, let its result decide what the page shows.
  if (!outcome || (outcome.state === 'sent' && unsent.length > 0)) return;
  showDeliveryState(outcome.state);
  if (outcome.state === 'sent') location.replace(outcome.page);
}

async function retryUnsentAlarms(): Promise<void> {
  if (isSending || unsent.length === 0) return;
  isSending = true;
  await sendUnsentAlarms().finally(() => (isSending = false));
}

async function raiseAlarm(kind: string): Promise<void> {
  const again = findUnsent(kind);
  const body = { kind, site, tappedAt: new Date(correctedNow()).toISOString() };
  const alarm = again ?? { key: newIdempotencyKey(), reader, body, isInTrial };
  if (!again) unsent = [...unsent, alarm];
  storeAlarm(alarm);
  showAdvice(alarm);
  showDeliveryState('sending');
  await sendUnsentAlarms();
}

/** Sends the form as a browser without scripts would. The stored alarm goes, or the next page would send it again. */
function postPlainly(form: HTMLFormElement, kind: string, fault: unknown): void {
  console.error('The alarm is sent as a plain form.', fault);
  if (site !== undefined) form.action = `/alarm/${site}`;
  form.append(Object.assign(document.createElement('input'), { type: 'hidden', name: 'kind', value: kind }));
  form.submit();
  const stored = findUnsent(kind);
  if (stored) removeStoredAlarm(stored);
  unsent = unsent.filter((alarm) => alarm !== stored);
}

function takeOverButtons(form: HTMLFormElement): void {
  const lastPressed = watchButtons(form);
  form.addEventListener('submit', (event) => {
    const kind = lastPressed()?.value;
    if (kind === undefined) return;
    event.preventDefault();
    raiseAlarm(kind).catch((fault: unknown) => postPlainly(form, kind, fault));
  });
}

const form = document.querySelector<HTMLFormElement>('form.tap');
if (form) {
  showSiteName();
  takeOverButtons(form);
  const [discard] = queryAll('[data-discard]');
  discard?.addEventListener('click', () => {
    // Ask first: the discard button appears where the alarm buttons were, so a double tap could hit it.
    if (!confirm(discard.dataset['discard'])) return;
    unsent.forEach(removeStoredAlarm);
    location.reload();
  });
  for (const event of ['online', 'visibilitychange']) addEventListener(event, () => void retryUnsentAlarms());
  setInterval(() => void retryUnsentAlarms(), RETRY_INTERVAL_MS);
  const latest = unsent[unsent.length - 1];
  if (latest) {
    showAdvice(latest);
    showDeliveryState('sending');
    retryUnsentAlarms().catch((fault: unknown) => {
      if (findUnsent(latest.body.kind)) postPlainly(form, latest.body.kind, fault);
      else showDeliveryState('waiting');
    });
  }
}
void cacheAlarmPage();
