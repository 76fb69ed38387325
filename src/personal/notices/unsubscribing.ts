// Unsubscribing without signing in (RFC 8058). Every optional email has a link that turns off all optional notices,
// from a mail app or a browser.
import { createHmac } from 'node:crypto';
import { isSameCode } from '#kernel';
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
  return letter !== '' && isSameCode(receipt, unsubscribeTokenOf(key, letter)) ? contact : undefined;
}

const wordsIn = translatable('unsubscribing', {
  title: 'Unsubscribe from emails',
  ask: 'Do you want to stop getting our emails? We will still tell you about decisions that affect your rights.',
  button: 'Unsubscribe',
  done: 'You are unsubscribed. You can switch emails back on under My page.',
});

/**
 * Renders the unsubscribe page. The reader must press a button, because mail scanners open the links in emails
 * automatically.
 */
export function renderUnsubscribePage(language: Language, isDone: boolean, stylesheet: string): string {
  const { title, ask, button, done } = wordsIn(language);
  const form = `<form method="post"><button class="btn">${button}</button></form>`;
  return `<!doctype html>
<html lang="${language}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title}</title>
<link rel="stylesheet" href="${stylesheet}">
<main class="slim bare">
<h1><b>${title}</b></h1>
<p class="big">${isDone ? done : ask}</p>
${isDone ? '' : form}
</main>
</html>
`;
}
