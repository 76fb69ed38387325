// Builds push messages and webhook payloads, using the same wording as the notice's email. They never name a person,
// because other people can read lock screens and chat rooms.
import { hash } from 'node:crypto';
import { defined, msOf } from '#kernel';
import type { Language } from '#messages';
import {
  composeNoticeText,
  isEnding,
  isEscalated,
  type AddressedNotice,
  type Facts,
  type SiteInfo,
} from '../../notices/index.ts';
import { alertExpiryOf, type AlertKind, type AlertOwed } from '../alert.ts';
import type { WebhookTarget } from '../webhook-option/index.ts';
import { buildChatMessage } from './chat.ts';
import type { PushMessage } from './web-push.ts';

const isUrgent = ({ kind, facts }: AlertOwed): boolean =>
  kind === 'alarm' || kind === 'emergency' || facts?.['occasion'] === 'incident';

const DAY = 86_400_000;

/**
 * The time, in ms, until which the push service should keep a message for an offline phone. Calls for help and vote
 * reminders are kept until their deadline, and news of a session until its end, but for a day at most. Endings are kept
 * for a day, to outlast what they end.
 */
function pushExpiryOf(owed: AlertOwed, { at, isOverdue }: Facts, now: number): number {
  if (isEnding(owed.kind) || isOverdue) return now + DAY;
  const until = owed.facts?.['until'] ?? at;
  return owed.kind === 'alarm' || until === undefined ? alertExpiryOf(owed) : Math.min(msOf(until), now + DAY);
}

/**
 * A call-out and its ending share a topic, so that a phone which was out of reach for both gets only the ending. Whoever
 * was alerted to several incidents that were then joined gets the ending under each topic. Its tag makes that one message.
 */
export function listTopics({ kind }: AlertOwed, { facts, ends = [] }: AddressedNotice, person: string): string[] {
  const ended = ends
    .filter(({ concerns }) => concerns(person))
    .filter((one, index) => index === 0 || one.kind === 'alarm');
  const paths = kind === 'alarm' || kind === 'call-for-help' ? [facts.path] : ended.map(({ path }) => path);
  return paths.map((path) => hash('sha256', path).slice(0, 32));
}

export function buildPushMessage(
  owed: AlertOwed,
  { facts, ends }: AddressedNotice,
  language: Language,
  { timeZone }: SiteInfo,
  now: number,
): PushMessage {
  const [title, body] = composeNoticeText(owed.kind, facts, language, timeZone);
  const isCorrection = owed.kind === 'session-off' || owed.facts?.['correctsPlace'] !== undefined;
  const replaces = isCorrection ? [facts.path] : ends && [...new Set(ends.map(({ path }) => path))];
  return {
    payload: { title, body, language, path: facts.path, tag: owed.alert, isUrgent: isUrgent(owed), replaces },
    // An ending must wake a sleeping phone too, although it need not stay on the screen.
    isUrgent: isUrgent(owed) || replaces !== undefined,
    // Windows' push service refuses a lifetime of zero.
    seconds: Math.max(1, Math.ceil((pushExpiryOf(owed, facts, now) - now) / 1000)),
  };
}

/** The other kinds go only to people's own devices. */
const WEBHOOK_TYPES: Readonly<Partial<Record<AlertKind, string>>> = {
  alarm: 'alarm.raised',
  'call-for-help': 'call_for_help.opened',
  'vote-closes': 'vote.closing',
  'incident-closed': 'incident.closed',
  'gathering-cancelled': 'gathering.cancelled',
  'call-ended': 'call_for_help.ended',
};

function webhookDetailsOf(
  kind: AlertKind,
  { title, at, alarm, device, reading, isFalseAlarm, isAnotherOpen, parts }: Facts,
): object {
  const incident = defined({ kind: alarm, location: title || undefined });
  if (kind === 'alarm') return { ...incident, raisedAt: at, ...defined({ device, reading }) };
  if (kind === 'incident-closed')
    return { ...incident, falseAlarm: isFalseAlarm === true, ...defined({ parts, anotherOpen: isAnotherOpen }) };
  return isEnding(kind) ? { title } : { title, until: at };
}

export function buildWebhookPayload(
  { isChat }: WebhookTarget,
  owed: AlertOwed,
  { facts, subject = owed.subject }: AddressedNotice,
  language: Language,
  place: SiteInfo,
): object {
  const { kind, since } = owed;
  // For a vote reminder, use the text that announces the vote. The reminder's own text, "You have not voted yet", would
  // be wrong in a shared chat room.
  const text = composeNoticeText(kind === 'vote-closes' ? 'vote-opens' : kind, facts, language, place.timeZone).join(
    '\n',
  );
  const movedFrom = owed.facts?.['wasPartOf'];
  const url = place.url + facts.path;
  if (isChat) return buildChatMessage(text, url);
  return {
    // A type of its own, so that a program which counts alarms stays right.
    type: isEscalated(owed) ? 'alarm.unanswered' : WEBHOOK_TYPES[kind],
    timestamp: since,
    text: `${text}\n${url}`,
    data: { id: subject, url, urgent: isUrgent(owed), ...webhookDetailsOf(kind, facts), ...defined({ movedFrom }) },
  };
}
