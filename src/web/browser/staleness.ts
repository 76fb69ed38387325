// Keeps the note of a stale page true while the page stays open.
import { formatStaleTime } from '../kit/stale-time.ts';

export const STALE_HEADER = 'biolithic-stale-since';

/** @param since null while the log is available */
export function showStaleness(since: string | null): void {
  const note = document.querySelector<HTMLElement>('.stale-note');
  if (!note) return;
  const { note: text = '', locale, timeZone } = note.dataset;
  const wanted = since === null ? '' : text.replace('#', formatStaleTime(since, locale, timeZone));
  // A screen reader would announce the same text again.
  if (note.textContent !== wanted) note.textContent = wanted;
}
