// Composes a notice's subject and text in the reader's language.
import { nameIncident } from '#defence/incidents';
import { describeVoteResult, paperWordsIn, titleLookup, type Certificate } from '#governance';
import { formatDeadlineInWords, formatTimeInWords, msOf, type Instant } from '#kernel';
import type { Language } from '#messages';
import type { Facts } from './addressed-notice.ts';
import { letterWordsIn } from './letters.words.ts';
import { ENDINGS, isBindingNotice, type NoticeKind } from './notice.ts';

type SubjectAndText = readonly [subject: string, text: string];

/** Makes text fit for a subject line: one line, of at most 200 characters. */
export const toSubjectLine = (text: string): string =>
  text
    .replaceAll(/[\p{Cc}\s]+/gu, ' ')
    .trim()
    .slice(0, 200);

/** The notices whose time is when something happens or begins. In all other notices, the time is a deadline. */
const NOTICES_WITH_START_TIME: readonly NoticeKind[] = [
  'gathering-moved',
  'emergency',
  'relinking',
  'freeze',
  'session',
  'session-off',
  'token',
  'alarm',
  ...ENDINGS,
];

/** The day that ends at `end`, with its weekday. */
const formatLastDay = (end: Instant, timeZone: string, language: Language): string =>
  new Date(msOf(end) - 1).toLocaleDateString(language, { timeZone, dateStyle: 'full' });

function describeResult(language: Language, certificate: Certificate, options: Facts['options'] = []): string {
  const titleOf = titleLookup(options, paperWordsIn(language).annex.noChange);
  return describeVoteResult(language, certificate, (code) => toSubjectLine(titleOf(code)));
}

export interface SiteInfo {
  /** An IANA time zone name. */
  readonly timeZone: string;
  /** The service's base URL, without a trailing slash. */
  readonly url: string;
}

function describeWhatIsWrong(
  phrases: ReturnType<typeof letterWordsIn>,
  { alarm = 'other', device, reading }: Pick<Facts, 'alarm' | 'device' | 'reading'>,
): string {
  const what = phrases.alarms[alarm];
  if (device === undefined) return what;
  return phrases.fromDevice({ what, device: toSubjectLine(device), reading: reading && toSubjectLine(reading) });
}

/** A notice's subject and text, without the links and footer that an email adds. */
export function composeNoticeText(
  kind: NoticeKind,
  { title, at, certificate, options, byHands, isFinal, isOverdue, movedTo, note, mark, decides, ...alarm }: Facts,
  language: Language,
  timeZone: string,
  code = '',
): SubjectAndText {
  const phrases = letterWordsIn(language);
  const inWords = byHands || NOTICES_WITH_START_TIME.includes(kind) ? formatTimeInWords : formatDeadlineInWords;
  const wording =
    (byHands && phrases.showOfHands) ??
    (isFinal && phrases.finalVeto) ??
    (alarm.ownRecord && phrases.ownRecord[alarm.ownRecord]) ??
    (alarm.isUndecided && phrases.undecided) ??
    (alarm.isAnotherOpen && phrases.anotherOpen) ??
    (alarm.isFalseAlarm && phrases.falseAlarm) ??
    (isOverdue && phrases.overdueLoan) ??
    (kind === 'session' && movedTo !== undefined ? phrases.movedSession : phrases.of[kind]);
  const [subject, text] = wording({
    title: toSubjectLine(title),
    at: at === undefined ? '' : `${inWords(at, timeZone, language)} (${timeZone})`,
    day: kind === 'loan-due' && at !== undefined ? formatLastDay(at, timeZone, language) : '',
    result: certificate === undefined ? '' : describeResult(language, certificate, options),
    code,
    mark: mark ? paperWordsIn(language).table.marks[mark] : '',
    place: toSubjectLine(movedTo ?? ''),
    alarm: alarm.incident ? nameIncident(language, alarm.incident) : '',
    what: describeWhatIsWrong(phrases, alarm),
  });
  const leftOpen = alarm.leftOpen && phrases.leftOpen({ incident: nameIncident(language, alarm.leftOpen) });
  const body = [text, note && phrases.notes[note], leftOpen].filter(Boolean).join(' ');
  const agenda = decides ? ['', phrases.decides, ...decides.map((one) => `- ${toSubjectLine(one)}`)] : [];
  return [toSubjectLine(subject), [body, ...agenda].join('\n')];
}

export function composeNoticeEmail(
  kind: NoticeKind,
  facts: Facts,
  language: Language,
  { timeZone, url }: SiteInfo,
  { code = '', unsubscribe = '' }: { readonly code?: string; readonly unsubscribe?: string } = {},
): { readonly subject: string; readonly text: string } {
  const phrases = letterWordsIn(language);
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
