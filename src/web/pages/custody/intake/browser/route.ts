// Client-side routing between the yard's screens.
import { useLayoutEffect, useState } from 'preact/hooks';

export function useRoute(): readonly [url: URL, go: (href: string, how?: 'pushState' | 'replaceState') => void] {
  const [url, setUrl] = useState(() => new URL(location.href));
  const syncUrlFromLocation = () => setUrl(new URL(location.href));
  function navigate(href: string, how: 'pushState' | 'replaceState' = 'pushState'): void {
    history[how](null, '', href);
    scrollTo({ top: 0, behavior: 'instant' });
    syncUrlFromLocation();
  }
  useLayoutEffect(() => {
    addEventListener('popstate', syncUrlFromLocation);
    addEventListener('click', (event) => {
      if (!(event.target instanceof Element)) return;
      const link = event.target.closest<HTMLAnchorElement>('.yard a[href^="/yard"]:not([target])');
      if (!link || event.ctrlKey || event.metaKey || event.shiftKey) return;
      event.preventDefault();
      navigate(link.href);
    });
  }, []);
  return [url, navigate];
}
