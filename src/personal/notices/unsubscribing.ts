// Unsubscribing without signing in (RFC 8058). Every optional email has a link that turns off all optional notices,
// from a mail app or a browser.
import { createHmac, timingSafeEqual } from 'node:crypto';
import type { NoticeLanguage } from '#community';
import { parseLetterId } from './notice.ts';

const macOf = (key: Uint8Array, letter: string): string =>
  createHmac('sha256', key).update(`unsubscribe ${letter}`).digest('base64url').slice(0, 22);

/**
 * The token in an unsubscribe link, which proves that its holder got the email. `key` is the service's `CONTACT_KEY`.
 */
export const unsubscribeTokenOf = (key: Uint8Array, letter: string): string => `${letter}.${macOf(key, letter)}`;

/** The contact id in an unsubscribe token, or undefined if the token is not valid. */
export function verifyUnsubscribeToken(key: Uint8Array, receipt: string): string | undefined {
  const { letter, contact } = parseLetterId(receipt);
  const [given, own] = [Buffer.from(receipt), Buffer.from(unsubscribeTokenOf(key, letter))];
  return letter !== '' && given.length === own.length && timingSafeEqual(given, own) ? contact : undefined;
}

const UNSUBSCRIBE_TEXTS: Readonly<
  Record<
    NoticeLanguage,
    { readonly title: string; readonly ask: string; readonly button: string; readonly done: string }
  >
> = {
  en: {
    title: 'Notices by mail',
    ask: 'Do you want no more notices? You will still be told where a decision about you depends on it.',
    button: 'No more notices',
    done: 'You get no more notices. On your page you can have them again.',
  },
  de: {
    title: 'Mitteilungen per Mail',
    ask: 'Möchten Sie keine Mitteilungen mehr? Wovon eine Entscheidung über Sie abhängt, erfahren Sie weiterhin.',
    button: 'Keine Mitteilungen mehr',
    done: 'Sie bekommen keine Mitteilungen mehr. Auf Ihrer Seite können Sie sie wieder bestellen.',
  },
  pt: {
    title: 'Avisos por e-mail',
    ask: 'Quer deixar de receber avisos? Continuará a receber aqueles de que dependa uma decisão sobre si.',
    button: 'Deixar de receber avisos',
    done: 'Deixou de receber avisos. Pode voltar a ativá-los na sua página.',
  },
};

/** Opening this page changes nothing, because software also follows the links in emails. */
export function renderUnsubscribePage(language: NoticeLanguage, isDone: boolean): string {
  const { title, ask, button, done } = UNSUBSCRIBE_TEXTS[language];
  const body = isDone ? `<p>${done}</p>` : `<p>${ask}</p>\n<form method="post"><button>${button}</button></form>`;
  return `<!doctype html>\n<html lang="${language}">\n<meta charset="utf-8">\n<meta name="viewport" content="width=device-width, initial-scale=1">\n<title>${title}</title>\n<h1>${title}</h1>\n${body}\n</html>\n`;
}
