// The wording of notices: plain text in the reader's language, with no personal details of other people.
import type { NoticeLanguage } from '#community';
import { describeVoteResult } from '#governance';
import type { IncidentKind } from '#defence/incidents';
import { deadlineInWords, timeInWords } from '#kernel';
import type { Facts } from './addressing.ts';
import { GERMAN } from './letters.de.ts';
import { PORTUGUESE } from './letters.pt.ts';
import { isBindingNotice, type NoticeKind } from './notice.ts';

/** The values for a notice's text, already formatted in the reader's language. `code` confirms a new address. */
export interface Words {
  readonly title: string;
  readonly at: string;
  readonly result: string;
  readonly code: string;
  /** The kind of alarm and its place. */
  readonly alarm: string;
}

type SubjectAndText = readonly [subject: string, text: string];

export interface Phrases {
  readonly of: Readonly<Record<NoticeKind, (words: Words) => SubjectAndText>>;
  /** Replaces `vote-opens` for a vote by show of hands. */
  readonly showOfHands: (words: Words) => SubjectAndText;
  readonly alarms: Readonly<Record<IncidentKind, string>>;
  readonly more: string;
  /** The next four are footers, which say why the reader got the email and how to stop getting more. */
  readonly binding: string;
  readonly optional: string;
  readonly choose: string;
  readonly unasked: string;
  /** Introduces the link that confirms an address without typing the code. */
  readonly orOpen: string;
}

const ENGLISH: Phrases = {
  of: {
    confirmation: ({ title, code }) => [
      `Confirm your address: ${code}`,
      `Somebody asked for notices from ${title} to be sent to this address.\n\nIf it was you, confirm it with this code: ${code}`,
    ],
    hearing: ({ title }) => [
      `A vote that concerns you is disputed: ${title}`,
      `The vote on “${title}” is disputed. You proposed it, or it is about you: you can be heard before arbiters rule on it.`,
    ],
    arbiter: ({ title }) => [
      `You were drawn as an arbiter: ${title}`,
      `You were drawn by lot as an arbiter in a dispute about the vote on “${title}”. If the arbiters do not reach a majority in time, the decision stands.`,
    ],
    'case-opened': ({ title, at }) => [
      `A case concerns you: ${title}`,
      `A case about ${title} has been opened, and you can give a statement. Do so soon: the judges may not wait for you, and must rule by ${at}.`,
    ],
    'case-judge': ({ title, at }) => [
      `You were drawn to judge a case: ${title}`,
      `You were drawn by lot to judge a case about ${title}. Read both sides and give your opinion by ${at}.`,
    ],
    'case-closed': ({ title }) => [
      `A case is closed: ${title}`,
      `A case about ${title} that concerns you is closed. Its page shows the outcome and what you can do next.`,
    ],
    'on-paper': ({ title }) => [
      `You were marked as having voted on paper: ${title}`,
      `Two officers of a polling station say that you have voted there on “${title}”. Any ballot you cast online has been withdrawn. If it was not you, ask them to remove the entry before the polls close, or dispute the vote.`,
    ],
    objection: ({ title }) => [
      `Your vote is in question: ${title}`,
      `A member says that you are not entitled to vote on “${title}”. If two stewards agree, you will be taken off the roll for this vote. If you are entitled to vote, tell them now. After the vote you can dispute it.`,
    ],
    trustee: ({ title, at }) => [
      `Your key is needed: ${title}`,
      `The vote on “${title}” is closed, and you are one of its trustees. Release your key by ${at}: without enough keys nobody can open the ballots, and the vote comes to nothing.`,
    ],
    suspension: ({ title, at }) => [
      `Your membership is suspended: ${title}`,
      `Two stewards of ${title} have suspended your membership. You can appeal until ${at}. Your page shows the reason and how long it lasts.`,
    ],
    judge: ({ title }) => [
      `You were drawn as a judge: ${title}`,
      `A member of ${title} is appealing against a suspension, and you were drawn by lot as one of the judges. Without a ruling in time, the suspension ends.`,
    ],
    emergency: ({ title, at }) => [
      `Emergency session: ${title}`,
      `An emergency session has been called: “${title}”. It begins on ${at}. Those who are there decide, and what they decide takes effect at once. The agenda lists what will be decided.`,
    ],
    relinking: ({ title, at }) => [
      `Somebody claims to be you: ${title}`,
      `Two stewards of ${title} have recognised you on a new device or account. From ${at}, it replaces your current sign-in. If that was not you, stop it on your page, or ask any steward to.`,
    ],
    striking: ({ title, at }) => [
      `Are you still there? ${title}`,
      `Two stewards of ${title} have reported that you have died or moved away. Your membership ends on ${at}. If you are still there, stop it on your page, or ask any steward to.`,
    ],
    refusal: ({ title }) => [
      `Your application was refused: ${title}`,
      `A steward of ${title} has refused your application. You can appeal: then another steward decides.`,
    ],
    'vote-opens': ({ title, at }) => [`Vote open: ${title}`, `You can vote on “${title}” until ${at}.`],
    'vote-closes': ({ title, at }) => [
      `You have not voted yet: ${title}`,
      `The vote on “${title}” closes on ${at}. You have not cast a ballot yet.`,
    ],
    result: ({ title, result, at }) => [
      `Result: ${title}`,
      `The vote on “${title}” has been counted: ${result}.${at === '' ? '' : ` If there was something wrong with it, you can dispute it until ${at}.`}`,
    ],
    freeze: ({ title, at }) => [
      `Your proposal is going to a vote: ${title}`,
      `The text of “${title}” is fixed. The vote opens on ${at}.`,
    ],
    inadmissible: ({ title }) => [
      `Your proposal was found inadmissible: ${title}`,
      `A steward has found “${title}” inadmissible; its page says why. Sponsors can overturn that.`,
    ],
    rebase: ({ title }) => [
      `Your proposal needs a new text: ${title}`,
      `“${title}” has passed, but the rules it amends have changed in the meantime. You can rewrite it for further discussion, or withdraw it.`,
    ],
    veto: ({ title }) => [
      `Your proposal was vetoed: ${title}`,
      `Guardians have stopped “${title}”. Its voters will now decide whether to override the veto.`,
    ],
    ruling: ({ title }) => [
      `A dispute is settled: ${title}`,
      `A dispute about the vote on “${title}” has been settled.`,
    ],
    appointment: ({ title, at }) => [
      `You were appointed: ${title}`,
      `You have been appointed: ${title}${at === '' ? '' : `, until ${at}`}.`,
    ],
    'term-ends': ({ title, at }) => [
      `Your term ends soon: ${title}`,
      `Your term as ${title} ends on ${at}, unless a vote renews it.`,
    ],
    sunset: ({ title, at }) => [
      `A protocol ends soon: ${title}`,
      `“${title}” expires on ${at}, unless a vote renews it.`,
    ],
    'delegate-gone': ({ title }) => [
      `Your delegate has left: ${title}`,
      `Your delegate is no longer a member of ${title}, so your delegation has ended. For future votes, choose a new delegate or vote yourself.`,
    ],
    correction: ({ title }) => [
      `An amount was corrected: ${title}`,
      `The books were corrected for a lot of ${title} that you, or a party you represent, have held or own.`,
    ],
    'offer-lapses': ({ title, at }) => [
      `An offer to you lapses soon: ${title}`,
      `A lot of ${title} was offered to you, or to a party you represent. The offer lapses on ${at}.`,
    ],
    session: ({ title, at }) => [`Session: ${title}`, `The council meets on ${at}: “${title}”.`],
    'session-off': ({ title, at }) => [`Called off: ${title}`, `The session “${title}” on ${at} has been called off.`],
    alarm: ({ alarm, at }) => [
      `Alarm: ${alarm}`,
      `The alarm was raised on ${at}. Open the incident to see what to do.`,
    ],
    'call-for-help': ({ title, at }) => [
      `Help needed: ${title}`,
      `Help is needed until ${at}. See what is missing, and say what you can do.`,
    ],
    token: ({ at }) => [
      'A new token for you',
      `On ${at} a token was issued that lets its holder act in your name. If you did not ask for it, tell whoever runs the service.`,
    ],
  },
  showOfHands: ({ title, at }) => [
    `To be decided at a session: ${title}`,
    `“${title}” will be decided by a show of hands at the session on ${at}. There is no online vote, so come if you want a say.`,
  ],
  alarms: {
    hurt: 'Somebody is hurt',
    heat: 'Too hot',
    leak: 'Leak',
    'break-in': 'Break-in',
    other: 'Something is wrong',
    sabotage: 'Sabotage',
  },
  more: 'More:',
  binding: 'We have to tell you about decisions that affect your rights. These notices cannot be switched off.',
  optional: 'You are receiving this because you gave us this address. To unsubscribe:',
  choose: 'To choose which notices you get, or to remove your address:',
  unasked: 'If you did not ask for this, you can ignore it. We will not write again.',
  orOpen: 'Or open this link on a device where you are signed in:',
};

const PHRASES: Readonly<Record<NoticeLanguage, Phrases>> = { en: ENGLISH, de: GERMAN, pt: PORTUGUESE };

/** Makes text fit for a subject line: one line, of at most 200 characters. */
export const toSubjectLine = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\s]+/gu, ' ')
    .trim()
    .slice(0, 200);

/** Notices that say when something happens or begins. All others name a deadline. */
const NOTICES_WITH_START_TIME: readonly NoticeKind[] = [
  'emergency',
  'relinking',
  'freeze',
  'session',
  'session-off',
  'token',
  'alarm',
];

export interface SiteInfo {
  /** An IANA time zone name. */
  readonly timeZone: string;
  /** The service's base URL, without a trailing slash. */
  readonly url: string;
}

/** A notice's subject and text, without the links and footer that an email adds. */
export function composeNoticeText(
  kind: NoticeKind,
  { title, at, certificate, byHands, alarm }: Facts,
  language: NoticeLanguage,
  timeZone: string,
  code = '',
): SubjectAndText {
  const phrases = PHRASES[language];
  const inWords = byHands || NOTICES_WITH_START_TIME.includes(kind) ? timeInWords : deadlineInWords;
  const [subject, text] = (byHands ? phrases.showOfHands : phrases.of[kind])({
    title: toSubjectLine(title),
    at: at === undefined ? '' : `${inWords(at, timeZone, language)} (${timeZone})`,
    result: certificate === undefined ? '' : describeVoteResult(language, certificate),
    code,
    alarm: [phrases.alarms[alarm ?? 'other'], title].filter(Boolean).join(' – '),
  });
  return [toSubjectLine(subject), text];
}

export function composeNoticeEmail(
  kind: NoticeKind,
  facts: Facts,
  language: NoticeLanguage,
  { timeZone, url }: SiteInfo,
  { code = '', unsubscribe = '' }: { readonly code?: string; readonly unsubscribe?: string } = {},
): { readonly subject: string; readonly text: string } {
  const phrases = PHRASES[language];
  const [subject, text] = composeNoticeText(kind, facts, language, timeZone, code);
  const why =
    kind === 'confirmation'
      ? phrases.unasked
      : isBindingNotice(kind)
        ? phrases.binding
        : `${phrases.optional}\n${unsubscribe}\n${phrases.choose}\n${url}/my-page/notices`;
  const onward =
    kind === 'confirmation' ? `${phrases.orOpen}\n${url}/my-page#${code}` : `${phrases.more}\n${url}${facts.path}`;
  return { subject, text: `${text}\n\n${onward}\n\n-- \n${why}\n` };
}
