// Service worker logic that serves a cached page when offline. It only reads the cache; the page itself fills it.
import { patience } from '#engine/kernel/patience';
import { isOwnPage, type OfflinePage } from './copy.ts';

interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

declare const self: { addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void };

/** Show the cached page after this long, because a weak signal can stall a request instead of failing it. */
const NETWORK_TIMEOUT_MS = 4_000;

const findCached = (path: string) => caches.match(path, { ignoreVary: true });

/** A proxy such as Caddy answers with an error page while the service is down. The service's own say what is wrong. */
const isProxyError = async (answer: Response): Promise<boolean> =>
  answer.status >= 500 && !isOwnPage(await answer.clone().text());

/** A locked phone has no copy of the yard, but can still raise the alarm when the service does not answer. */
async function fetchPageOrAlarm(request: Request): Promise<Response> {
  const answer = await fetch(request).catch(() => undefined);
  if (answer && !(await isProxyError(answer))) return answer;
  if (await findCached('/locked-alarm')) return Response.redirect('/alarm');
  return answer ?? Response.error();
}

async function fetchPageOrCopy(name: OfflinePage, request: Request): Promise<Response> {
  const copy = (await findCached(`/${name}`)) ?? (await findCached(`/locked-${name}`));
  if (!copy) return fetchPageOrAlarm(request);
  const fresh = fetch(request).then(
    (answer) => (answer.status >= 500 ? copy : answer),
    () => copy,
  );
  const late = new Promise<Response>((resolve) => setTimeout(() => resolve(copy), patience(NETWORK_TIMEOUT_MS)));
  return Promise.race([fresh, late]);
}

export function serveOfflineCopy(name: OfflinePage): void {
  self.addEventListener('fetch', (event) => {
    const { request } = event;
    const { pathname } = new URL(request.url);
    if (request.method !== 'GET') return;
    if (request.mode === 'navigate') event.respondWith(fetchPageOrCopy(name, request));
    else if (pathname.startsWith('/assets/'))
      event.respondWith(findCached(pathname).then((copy) => copy ?? fetch(request)));
  });
}
