// Starts the offline yard app. If the browser cannot store entries, or a screen fails, the
// server-rendered page stays in use.
import { render, type ComponentChildren } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import { YARD_DATA, type Fields, type Yard, type YardWords } from '#web/pages/custody/intake/screens';
import { isolateRenderedTexts } from '#web/kit/isolation.ts';
import { workerAddress } from '#web/browser/worker-address.ts';
import { App } from './app.tsx';
import { Outbox } from './outbox.ts';
import { EntryStore } from './store.ts';

/** How often the outbox retries and refreshes the yard's data. */
const SYNC_INTERVAL_MS = 30_000;

/**
 * Reads what has been typed into the server-rendered form. On a slow network, the keeper may have started before this
 * script loaded.
 */
function readTypedFields(root: Element): Fields {
  const form = root.querySelector<HTMLFormElement>('form[method=post]');
  const typed: Record<string, string> = {};
  if (form) new FormData(form).forEach((value, name) => (typed[name] = String(value)));
  const amount = root.querySelector<HTMLInputElement>('#amount');
  return amount?.value === amount?.defaultValue ? {} : typed;
}

/** Marks an address at which the app has failed. The mark is gone on the next page, so the app gets another try. */
const PLAIN = '#plain';

function fallBackToPlainPage(error: unknown): void {
  console.error('The yard goes on without its app.', error);
  history.replaceState(null, '', PLAIN);
  location.reload();
}

function PlainPageOnError({ children }: { readonly children: ComponentChildren }) {
  const [error] = useErrorBoundary(fallBackToPlainPage);
  return error ? null : <>{children}</>;
}

function showApp(root: Element, outbox: Outbox): void {
  const typed = readTypedFields(root);
  const focused = document.activeElement?.id;
  root.replaceChildren();
  root.classList.add('yard-app');
  isolateRenderedTexts();
  render(
    <PlainPageOnError>
      <App outbox={outbox} typed={typed} />
    </PlainPageOnError>,
    root,
  );
  if (focused) document.getElementById(focused)?.focus();
}

export async function startYardApp(words: YardWords): Promise<void> {
  const root = document.querySelector('.yard');
  const json = document.getElementById(YARD_DATA)?.textContent;
  if (!root || !json) return;
  const store = new EntryStore();
  addEventListener('pagehide', () => store.closeUntilPageIsShown());
  const outbox = new Outbox(store, JSON.parse(json) as Yard, words);
  await outbox.load();
  try {
    if (location.hash !== PLAIN) showApp(root, outbox);
  } catch (error) {
    return fallBackToPlainPage(error);
  }

  const sync = () => void outbox.sync();
  for (const event of ['online', 'offline']) addEventListener(event, sync);
  addEventListener('visibilitychange', () => document.hidden || sync());
  setInterval(() => (!document.hidden || outbox.hasPending) && sync(), SYNC_INTERVAL_MS);
  sync();
  if ('serviceWorker' in navigator) await navigator.serviceWorker.register(workerAddress('yard'), { scope: '/yard' });
}
