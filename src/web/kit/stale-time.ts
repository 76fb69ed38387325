/** Formats the time in the note of a stale page. The server and the page's script share it, so that they agree. */
export const formatStaleTime = (since: string, locale: string | undefined, timeZone: string | undefined): string =>
  new Date(since).toLocaleString(locale, {
    timeZone,
    day: 'numeric',
    month: 'long',
    hour: '2-digit',
    minute: '2-digit',
  });
