// Fetches a page as a document, so that its content can replace what is shown.
import { patience } from '#engine/kernel/patience';
import { REFRESH } from './phone/requests.ts';

/** How long a connection may hang. In a full hall, a phone that gave up sooner would lose its place in the line. */
const PATIENCE_MS = 30_000;

/**
 * Resolves with the status 0 if there is no answer. XMLHttpRequest parses the page itself, whereas DOMParser would need
 * a Trusted Types policy that lets any markup through.
 * @param takesLead whether the page's first live part alone will do
 */
export function fetchPage(address: string | URL, takesLead = false): Promise<XMLHttpRequest> {
  const request = new XMLHttpRequest();
  request.open('GET', address);
  request.responseType = 'document';
  for (const [name, value] of Object.entries(REFRESH)) request.setRequestHeader(name, value);
  if (takesLead) request.setRequestHeader('biolithic-takes-lead', 'true');
  // An answer without a type, such as a 204, would be parsed as XML, and the parser's complaint has inline styles.
  request.overrideMimeType('text/html; charset=utf-8');
  request.send();
  const timer = setTimeout(() => request.abort(), patience(PATIENCE_MS));
  return new Promise((resolve) => {
    request.addEventListener('loadend', () => {
      clearTimeout(timer);
      resolve(request);
    });
  });
}

const scriptOf = (page: Document) => page.querySelector('script')?.getAttribute('src');

/** After an upgrade, the new markup needs the new styles and scripts. */
export const isUpgraded = (page: Document): boolean => scriptOf(page) !== scriptOf(document);
