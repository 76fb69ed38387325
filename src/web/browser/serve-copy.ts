// What a service worker does: it opens a page without a network, from the copy that the page keeps. It stores and sends nothing itself.
import type { OfflinePage } from './copy.ts';

interface FetchEvent extends Event {
  readonly request: Request;
  respondWith(response: Promise<Response>): void;
}

declare const self: { addEventListener(type: 'fetch', listener: (event: FetchEvent) => void): void };

/** A weak signal is worse than none: after this long the copy is shown, ms. */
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
