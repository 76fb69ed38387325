// Polls a live page for changes about every ten seconds, without holding a connection. New lines load when the reader taps.
import { keepAsking } from './back-off.ts';
import { showStaleness, STALE_HEADER } from './staleness.ts';
import { timeLimit } from './time-limit.ts';

interface Report {
  readonly edition: string;
  readonly lines: { readonly rows: readonly { readonly key: string }[]; readonly next?: string };
}

const POLL_INTERVAL_MS = 10_000;

const page = document.querySelector<HTMLElement>('.live[data-edition]');
const words = JSON.parse(page?.dataset['words'] ?? '{}') as Readonly<Record<'one' | 'many' | 'other', string>>;
const shown = [...document.querySelectorAll('.live-lines > li')];

const status = document.createElement('div');
const button = document.createElement('button');
let newLines = 0;
/** The ETag of the last response, so that the server need not resend unchanged data. */
let lastEtag: string | null = null;

function showChanges({ edition, lines }: Report): void {
  const keys = lines.rows.map(({ key }) => key);
  const isListed = ({ id }: Element): boolean => keys.includes(id);
  // Mark lines that the server no longer lists as gone. Skip those below the last line that is still listed: new lines
  // may just have pushed them onto the next page.
  const compared = lines.next === undefined ? shown : shown.slice(0, shown.map(isListed).lastIndexOf(true) + 1);
  for (const line of compared) line.classList.toggle('gone', !isListed(line));
  if (edition === page?.dataset['edition']) return button.remove();
  const firstShown = keys.findIndex((key) => shown.some(({ id }) => id === key));
  newLines = firstShown < 0 ? keys.length : firstShown;
  const label = ([words.other, words.one][newLines] ?? words.many).replace('#', String(newLines));
  if (button.textContent !== label) button.textContent = label;
  if (!button.isConnected) status.append(button);
}

/** Sends no cookie, so that members also get the shared, cached response. */
async function pollForChanges(): Promise<boolean> {
  if (document.hidden) return true;
  const headers = { accept: 'application/json', ...(lastEtag !== null && { 'if-none-match': lastEtag }) };
  const request = { headers, credentials: 'omit', cache: 'no-store' } as const;
  try {
    const response = await fetch(location.pathname, { ...request, signal: timeLimit(POLL_INTERVAL_MS) });
    if (!response.ok && response.status !== 304) return false;
    showStaleness(response.headers.get(STALE_HEADER));
    if (!response.ok) return true;
    showChanges((await response.json()) as Report);
    lastEtag = response.headers.get('etag');
    return true;
  } catch {
    // Reception is patchy in a crowd. The next poll tries again.
    return false;
  }
}

if (page) {
  status.setAttribute('role', 'status');
  page.append(status);
  button.className = 'btn fresh';
  button.addEventListener('click', () => {
    document.getElementById(newLines > 0 ? 'lines' : 'main')?.scrollIntoView({ behavior: 'instant' });
    location.reload();
  });
  void keepAsking(POLL_INTERVAL_MS, pollForChanges);
  document.addEventListener('visibilitychange', () => void pollForChanges());
}
