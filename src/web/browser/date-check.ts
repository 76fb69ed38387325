// After a gap, tells the service which day it is by this browser's clock.

/** As YYYY-MM-DD, in the community's time zone. */
export const todayIn = (timeZone = 'UTC'): string => new Intl.DateTimeFormat('sv', { timeZone }).format(Date.now());

/** The community's time zone, if this page asks for the date. */
export const findZoneOfDateCheck = (html: string): string | undefined =>
  /data-date-check="\w+"[^>]* data-zone="([^"]+)"/.exec(html)?.[1];

export async function reportToday(timeZone: string | undefined): Promise<'agreed' | 'differs' | 'failed'> {
  const { type, status } = await fetch('/confirm-date', {
    method: 'POST',
    headers: { accept: 'text/html' },
    body: new URLSearchParams({ today: todayIn(timeZone) }),
    redirect: 'manual',
  });
  if (type === 'opaqueredirect') return 'agreed';
  return status === 422 ? 'differs' : 'failed';
}
