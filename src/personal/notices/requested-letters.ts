// Emails sent on request: a sign-in link and a test message. Unlike notices, they are not tracked as obligations.
import { defineRejections } from '#kernel';
import { message, translatable, type Language } from '#messages';
import { toSubjectLine } from './letters.ts';

export interface SignInWords {
  readonly community: string;
  /** The name of the person whom the link signs in. The email shows it, because two people may share a mailbox. */
  readonly name: string;
  readonly url: string;
  /** The expiry, already formatted for the reader. */
  readonly until: string;
}

interface LetterText {
  readonly subject: string;
  readonly text: string;
}

const wordsIn = translatable('requestedLetters', {
  signIn: {
    subject: message<{ community: string }>('Sign in to {community}'),
    text: message<{ name: string; until: string; url: string }>(
      'Use this link to sign in as {name}. It works once, until {until}:\n\n{url}\n\n-- \nSomebody asked for this link using your address. If it was not you, you can ignore it: nobody can sign in without the link.\n',
    ),
  },
  test: {
    subject: message<{ community: string }>('Test email from {community}'),
    text: 'This is the test you asked for. Email is working.\n',
  },
});

export function composeSignInEmail(language: Language, { community, ...details }: SignInWords): LetterText {
  const { subject, text } = wordsIn(language).signIn;
  return { subject: subject({ community: toSubjectLine(community) }), text: text(details) };
}

export function composeTestEmail(language: Language, community: string): LetterText {
  const { subject, text } = wordsIn(language).test;
  return { subject: subject({ community: toSubjectLine(community) }), text };
}

export const testLetterRejections = defineRejections({
  NoAddressToTest: [409, 'there is no address to send the test to', 'Add your email address first.'],
  LetterNotTaken: [409, 'the mail server did not accept the email', 'Pass the error on to whoever runs the service.'],
});
