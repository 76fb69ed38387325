// Unsubscribing without signing in (RFC 8058). Every optional email has a link that turns off all optional notices,
// from a mail app or a browser.
import { createHmac, timingSafeEqual } from 'node:crypto';
import { translatable, type Language } from '#messages';
import { parseLetterId } from './notice.ts';

const signUnsubscribeLink = (key: Uint8Array, letter: string): string =>
  createHmac('sha256', key).update(`unsubscribe ${letter}`).digest('base64url').slice(0, 22);

/**
 * Builds the token in an unsubscribe link, which proves that its holder received the email. `key` is the service's
 * `CONTACT_KEY`.
 */
export const unsubscribeTokenOf = (key: Uint8Array, letter: string): string =>
  `${letter}.${signUnsubscribeLink(key, letter)}`;

/** The contact id in an unsubscribe token, or undefined if the token is not valid. */
export function verifyUnsubscribeToken(key: Uint8Array, receipt: string): string | undefined {
  const { letter, contact } = parseLetterId(receipt);
  const [given, own] = [Buffer.from(receipt), Buffer.from(unsubscribeTokenOf(key, letter))];
  return letter !== '' && given.length === own.length && timingSafeEqual(given, own) ? contact : undefined;
}

const wordsIn = translatable('unsubscribing', {
  title: 'Notices by mail',
  ask: 'Do you want no more notices? You will still be told where a decision about you depends on it.',
  button: 'No more notices',
  done: 'You get no more notices. On your page you can have them again.',
});

/**
 * Renders the unsubscribe page. The reader must press a button, because mail scanners open the links in emails
 * automatically.
 */
export function renderUnsubscribePage(language: Language, isDone: boolean): string {
  const { title, ask, button, done } = wordsIn(language);
  const body = isDone ? `<p>${done}</p>` : `<p>${ask}</p>\n<form method="post"><button>${button}</button></form>`;
  return `<!doctype html>\n<html lang="${language}">\n<meta charset="utf-8">\n<meta name="viewport" content="width=device-width, initial-scale=1">\n<title>${title}</title>\n<h1>${title}</h1>\n${body}\n</html>\n`;
}
