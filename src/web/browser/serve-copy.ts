// Service worker logic that serves a cached page when offline. It only reads the cache; the page itself fills it.
import type { OfflinePage } from './copy.ts';

interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

declare const self: { addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void };

/** Show the cached page after this long, because a weak signal can stall a request instead of failing it. */
const PATIENCE = 4_000;

const kept = (path: string) => caches.match(path, { ignoreVary: true });

async function page(name: OfflinePage, request: Request): Promise<Response> {
  const copy = await kept(`/${name}`);
  if (!copy) return fetch(request);
  const fresh = fetch(request).then(
    (answer) => (answer.status >= 500 ? copy : answer),
    () => copy,
  );
  return Promise.race([fresh, new Promise<Response>((resolve) => setTimeout(() => resolve(copy), PATIENCE))]);
}

export function serveCopy(name: OfflinePage): void {
  self.addEventListener('fetch', (event) => {
    const { request } = event;
    const { pathname } = new URL(request.url);
    if (request.method !== 'GET') return;
    if (request.mode === 'navigate') event.respondWith(page(name, request));
    else if (pathname.startsWith('/assets/')) event.respondWith(kept(pathname).then((copy) => copy ?? fetch(request)));
  });
}
