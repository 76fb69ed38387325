// Says since when a page may be out of date. It is on every page, and empty while the log is available, so that
// `browser/staleness.ts` can fill it in on a page that is already open.
import type { Visit } from '../visit.ts';
import { formatStaleTime } from './stale-time.ts';

export function StaleNote({ visit: { staleSince, words, say } }: { readonly visit: Visit }) {
  const { locale, timeZone } = say;
  const text = words.frame.stale({ since: '#' });
  return (
    <p class="stale-note" role="status" data-note={text} data-locale={locale} data-time-zone={timeZone}>
      {staleSince && text.replace('#', formatStaleTime(staleSince, locale, timeZone))}
    </p>
  );
}
