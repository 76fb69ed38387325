// Asks the service whether a handover would be refused, while its form is being filled in.
import { fetchPage } from './fetch-page.ts';

/** How long to wait for further typing. */
const PAUSE_MS = 250;

/** The fields that matter, also on a sale's lines. Prices do not, and stay out of the address. */
const FIELD = /(^|\.)(to|newParty|chosen|amount|when|unit|passes|purpose)$/;

/**
 * Returns a function to call whenever the form changes. It fills `notice` from the page at `path`. Without a
 * connection the notice stays empty, and the service decides when the form arrives.
 */
export function watchHandover(notice: Element, path: string): (fields: Readonly<Record<string, unknown>>) => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let latest = '';

  async function show(query: string): Promise<void> {
    const fresh =
      query === '' ? undefined : (await fetchPage(`${path}?${query}`)).responseXML?.getElementById('foreseen');
    if (query !== latest || notice.textContent === (fresh?.textContent ?? '')) return;
    notice.replaceChildren(...(fresh?.childNodes ?? []));
    notice.firstElementChild?.scrollIntoView({ block: 'nearest' });
  }

  return (fields) => {
    const given = Object.entries(fields).flatMap(([name, value]) =>
      FIELD.test(name) && typeof value === 'string' && value ? [[name, value]] : [],
    );
    const query = fields['to'] ? new URLSearchParams(given).toString() : '';
    if (query === latest) return;
    latest = query;
    clearTimeout(timer);
    timer = setTimeout(() => void show(query), PAUSE_MS);
  };
}
