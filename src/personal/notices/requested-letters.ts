// Emails sent on request: a sign-in link and a test message. Unlike notices, they are not tracked as obligations.
import type { NoticeLanguage } from '#community';
import { defineRejections } from '#kernel';
import { toSubjectLine } from './letters.ts';

export interface SignInWords {
  readonly community: string;
  /** The name of the person it signs in, because two people may share a mailbox. */
  readonly name: string;
  readonly url: string;
  /** The expiry, already formatted for the reader. */
  readonly until: string;
}

interface LetterText {
  readonly subject: string;
  readonly text: string;
}

const SIGN_IN: Readonly<Record<NoticeLanguage, (words: SignInWords) => LetterText>> = {
  en: ({ community, name, url, until }) => ({
    subject: `Sign in to ${toSubjectLine(community)}`,
    text: `Use this link to sign in as ${name}. It works once, until ${until}:\n\n${url}\n\n-- \nSomebody asked for this link using your address. If it was not you, you can ignore it: nobody can sign in without the link.\n`,
  }),
  de: ({ community, name, url, until }) => ({
    subject: `Anmelden bei ${toSubjectLine(community)}`,
    text: `Mit diesem Link melden Sie sich als ${name} an. Er gilt einmal, bis ${until}:\n\n${url}\n\n-- \nJemand hat diesen Link für Ihre Adresse angefordert. Wenn Sie das nicht waren, ignorieren Sie diese Nachricht: Ohne den Link kann sich niemand anmelden.\n`,
  }),
  pt: ({ community, name, url, until }) => ({
    subject: `Entrar em ${toSubjectLine(community)}`,
    text:
      `Esta ligação inicia sessão como ${name}, uma só vez, até ${until}:\n\n${url}\n\n-- \n` +
      'Alguém pediu esta ligação com o seu endereço. Se o pedido não foi seu, ignore a mensagem: sem ela, ninguém consegue entrar.\n',
  }),
};

export const signInLetter = (language: NoticeLanguage, words: SignInWords): LetterText => SIGN_IN[language](words);

const TEST: Readonly<Record<NoticeLanguage, (community: string) => LetterText>> = {
  en: (community) => ({
    subject: `Test email from ${toSubjectLine(community)}`,
    text: 'This is the test you asked for. Email is working.\n',
  }),
  de: (community) => ({
    subject: `Test-E-Mail von ${toSubjectLine(community)}`,
    text: 'Sie haben diese Test-E-Mail angefordert. Der Versand funktioniert.\n',
  }),
  pt: (community) => ({
    subject: `Os e-mails de ${toSubjectLine(community)} estão a chegar`,
    text: 'Este é o e-mail de teste que pediu. O envio funciona.\n',
  }),
};

export const testLetter = (language: NoticeLanguage, community: string): LetterText => TEST[language](community);

export const testLetterRejections = defineRejections({
  NoAddressToTest: [409, 'there is no address to send the test to', 'Add your email address first.'],
  LetterNotTaken: [409, 'the mail server did not accept the email', 'Pass the error on to whoever runs the service.'],
});
