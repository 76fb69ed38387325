// Caches pages for offline use. A copy shows one member's data, so it is deleted when that member signs out or locks the phone.
import { FONT_FILES } from '../kit/fonts.ts';

const PAGES = ['yard', 'alarm'] as const;
export type OfflinePage = (typeof PAGES)[number];

/** Tells the service's own pages from those of a proxy or a Wi-Fi hotspot. */
export const isOwnPage = (html: string): boolean => html.includes('data-position=');

export async function forgetCopiesExcept(reader: string | undefined): Promise<void> {
  if (!isSecureContext) return;
  const others = (await caches.keys()).filter((name) =>
    PAGES.some((page) => name.startsWith(`${page}-`) && name !== `${page}-${reader}`),
  );
  await Promise.all(others.map((name) => caches.delete(name)));
}

/**
 * Caches a page and its assets. The old copy is replaced only after all the assets are cached.
 * @param scripts the scripts that the page loads on demand, and so does not list in its HTML
 */
export async function cacheOfflinePage(
  page: OfflinePage | 'locked-alarm',
  reader: string,
  { html, headers }: { readonly html: string; readonly headers: Headers },
  scripts: readonly string[] = [],
): Promise<void> {
  const cache = await caches.open(`${page}-${reader}`);
  const named: readonly string[] =
    html.slice(html.indexOf('</title>'), html.indexOf('</head>')).match(/\/assets\/[^"]+/g) ?? [];
  const unnamed = [...FONT_FILES, ...scripts];
  const needed = [...named, ...named.slice(0, 1).flatMap((path) => unnamed.map((one) => path.replace(/[^/]+$/, one)))];
  const kept = (await cache.keys()).map(({ url }) => new URL(url).pathname).filter((path) => path !== `/${page}`);
  await cache.addAll(needed.filter((path) => !kept.includes(path)));
  await cache.put(`/${page}`, new Response(html, { headers }));
  await Promise.all(
    kept.filter((path) => !needed.includes(path)).map((path) => cache.delete(path, { ignoreVary: true })),
  );
}
