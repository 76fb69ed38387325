// What notices say: plain text, in the reader's language, with nothing in it of other persons.
import type { NoticeLanguage } from '../community/index.ts';
import { resultIn } from '../governance/index.ts';
import { deadlineInWords, timeInWords } from '../kernel/index.ts';
import type { Facts } from './addressing.ts';
import { GERMAN } from './letters.de.ts';
import { isBinding, type NoticeKind } from './notice.ts';

/** `title`, `at` and how a vote went as they are said there; `code` proves a new address. */
export interface Words {
  readonly title: string;
  readonly at: string;
  readonly result: string;
  readonly code: string;
}

type Said = readonly [subject: string, text: string];

export interface Phrases {
  readonly of: Readonly<Record<NoticeKind, (words: Words) => Said>>;
  readonly more: string;
  /** Why one gets it, and how not to. */
  readonly binding: string;
  readonly optional: string;
  readonly choose: string;
  readonly unasked: string;
  /** Where a code can be opened, in the place of being typed. */
  readonly orOpen: string;
}

const ENGLISH: Phrases = {
  of: {
    confirmation: ({ title, code }) => [`Confirm your address: ${code}`, `Somebody wants notices of ${title} to come to this address.\n\nIf it was you, confirm it with this code: ${code}`],
    hearing: ({ title }) => [`A vote that concerns you is disputed: ${title}`, `The vote on “${title}” is disputed. You proposed it, or it is about you: you can be heard before arbiters rule on it.`],
    arbiter: ({ title }) => [`You were drawn as an arbiter: ${title}`, `The lot has fallen on you: you are an arbiter in a dispute on the vote on “${title}”. Without a majority of opinions in time, the decision stands.`],
    'on-paper': ({ title }) => [`You were marked as having voted on paper: ${title}`, `Two officers of a polling station say that you have voted there on “${title}”. A ballot that you had cast on a screen is withdrawn. If it was not you, have them strike it before the polls close, or dispute the vote.`],
    objection: ({ title }) => [`Your vote is in question: ${title}`, `A member says that you are not entitled to vote on “${title}”. Two stewards decide on it; if they agree, you are not on its roll. If you should be, tell them now. After the vote you can dispute it.`],
    trustee: ({ title, at }) => [`Your key is needed: ${title}`, `The vote on “${title}” is closed, and you are one of its trustees. Release your key by ${at}: without enough keys nobody can open the ballots, and the vote comes to nothing.`],
    suspension: ({ title, at }) => [`Your membership is suspended: ${title}`, `Two stewards of ${title} have suspended your membership. You can appeal until ${at}; your page has the ground and how long it lasts.`],
    judge: ({ title }) => [`You were drawn as a judge: ${title}`, `The lot has fallen on you: a member of ${title} appeals a suspension, and you are one of its judges. Without a ruling in time, the suspension ends.`],
    emergency: ({ title, at }) => [`Emergency session: ${title}`, `An emergency session is called: “${title}”. It begins on ${at}. Those who are there decide, and what they decide holds at once; its agenda says on what.`],
    relinking: ({ title, at }) => [`Somebody says to be you: ${title}`, `Two stewards of ${title} have recognised you under another identity. From ${at} on it is yours, and the old one is worth nothing. If that was not you, stop it on your page, or ask any steward to.`],
    striking: ({ title, at }) => [`Are you still there? ${title}`, `Two stewards of ${title} have it that you have died or moved away. Your membership ends on ${at}. If you are still there, stop it on your page, or ask any steward to.`],
    refusal: ({ title }) => [`Your application was refused: ${title}`, `A steward of ${title} has refused your application. You can appeal: then another steward decides.`],
    'vote-opens': ({ title, at }) => [`Vote open: ${title}`, `You can vote on “${title}” until ${at}.`],
    'vote-closes': ({ title, at }) => [`You have not voted yet: ${title}`, `The vote on “${title}” closes on ${at}. There is no ballot of yours yet.`],
    result: ({ title, result, at }) => [`Result: ${title}`, `The vote on “${title}” has been counted: ${result}.${at === '' ? '' : ` If there was something wrong with it, you can dispute it until ${at}.`}`],
    freeze: ({ title, at }) => [`Your proposal is frozen: ${title}`, `The text of “${title}” is fixed. The vote opens on ${at}.`],
    inadmissible: ({ title }) => [`Your proposal was found inadmissible: ${title}`, `A steward has found “${title}” inadmissible; its page says why. Sponsors can overturn that.`],
    rebase: ({ title }) => [`Your proposal needs a new text: ${title}`, `“${title}” has passed, but what it changes has changed since. Write it anew, and it goes back to deliberation; or withdraw it.`],
    veto: ({ title }) => [`Your proposal was vetoed: ${title}`, `Guardians have stopped “${title}”. Those on its roll vote now on whether it is to stand nevertheless.`],
    ruling: ({ title }) => [`A dispute is settled: ${title}`, `A dispute on the vote on “${title}” has come to its end.`],
    appointment: ({ title, at }) => [`You were appointed: ${title}`, `You have been appointed: ${title}${at === '' ? '' : `, until ${at}`}.`],
    'term-ends': ({ title, at }) => [`Your term ends soon: ${title}`, `Your term as ${title} ends on ${at}, unless a vote renews it.`],
    sunset: ({ title, at }) => [`A protocol ends soon: ${title}`, `“${title}” binds nobody from ${at} on, unless a vote renews it.`],
    'delegate-gone': ({ title }) => [`Nobody carries your vote: ${title}`, `Somebody to whom you had delegated your vote is no member of ${title} any more, and your delegation has ended. In votes that begin from now on, nobody votes for you by it: delegate anew, or vote yourself.`],
    'offer-lapses': ({ title, at }) => [`An offer to you lapses soon: ${title}`, `A lot of ${title} was offered to you, or to whom you act for. The offer lapses on ${at}.`],
    session: ({ title, at }) => [`Session: ${title}`, `The council meets on ${at}: “${title}”.`],
    'session-off': ({ title, at }) => [`Called off: ${title}`, `The session “${title}” on ${at} is called off.`],
    token: ({ at }) => ['A new token for you', `On ${at} a token was made with which one can act in your name. If you did not ask for it, tell whoever runs the service.`],
  },
  more: 'More:',
  binding: 'You get this because a decision that concerns you depends on your being told. It cannot be switched off.',
  optional: 'You get this because you gave this address. To get no more notices:',
  choose: 'To choose among them, or to withdraw the address:',
  unasked: 'If you know nothing of this, do nothing: you will get no other letter.',
  orOpen: 'Or open this on the device that you are signed in with:',
};

const PHRASES: Readonly<Record<NoticeLanguage, Phrases>> = { en: ENGLISH, de: GERMAN };

/** Subjects are one line, and no longer than mail programs show. */
export const inOneLine = (text: string): string => text.replaceAll(/[\p{Cc}\s]+/gu, ' ').trim().slice(0, 200);

/** Notices that say when something happens or begins. All others name a deadline. */
const BEGINNINGS: readonly NoticeKind[] = ['emergency', 'relinking', 'freeze', 'session', 'session-off', 'token'];

export interface Place {
  /** IANA name. */
  readonly timeZone: string;
  /** Without a slash at the end. */
  readonly url: string;
}

export function worded(kind: NoticeKind, { title, at, certificate, path }: Facts, language: NoticeLanguage, { timeZone, url }: Place, { code = '', unsubscribe = '' }: { readonly code?: string; readonly unsubscribe?: string } = {}): { readonly subject: string; readonly text: string } {
  const phrases = PHRASES[language];
  const inWords = BEGINNINGS.includes(kind) ? timeInWords : deadlineInWords;
  const when = at === undefined ? '' : `${inWords(at, timeZone, language)} (${timeZone})`;
  const [subject, text] = phrases.of[kind]({ title: inOneLine(title), at: when, result: certificate === undefined ? '' : resultIn(language, certificate), code });
  const why = kind === 'confirmation' ? phrases.unasked : isBinding(kind) ? phrases.binding : `${phrases.optional}\n${unsubscribe}\n${phrases.choose}\n${url}/my-page/notices`;
  const onward = kind === 'confirmation' ? `${phrases.orOpen}\n${url}/my-page#${code}` : `${phrases.more}\n${url}${path}`;
  return { subject: inOneLine(subject), text: `${text}\n\n${onward}\n\n-- \n${why}\n` };
}
