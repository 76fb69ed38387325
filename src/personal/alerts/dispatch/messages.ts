// Builds push messages and webhook payloads, using the same wording as the notice's email. They never name a person,
// because other people can read lock screens and chat rooms.
import { defined, msOf } from '#kernel';
import type { Language } from '#messages';
import { composeNoticeText, type Facts, type SiteInfo } from '../../notices/index.ts';
import { alertExpiryOf, type AlertOwed } from '../alert.ts';
import type { PushMessage } from './web-push.ts';

const isUrgent = ({ kind, facts }: AlertOwed): boolean => kind === 'alarm' || facts?.['occasion'] === 'incident';

const DAY = 86_400_000;

/**
 * The time, in ms, until which the push service should keep a message for an offline phone. Calls for help and vote
 * reminders are kept until their deadline, but for a day at most.
 */
const pushExpiryOf = (owed: AlertOwed, { at }: Facts, now: number): number =>
  owed.kind === 'alarm' || at === undefined ? alertExpiryOf(owed) : Math.min(msOf(at), now + DAY);

export function buildPushMessage(
  owed: AlertOwed,
  facts: Facts,
  language: Language,
  { timeZone }: SiteInfo,
  now: number,
): PushMessage {
  const [title, body] = composeNoticeText(owed.kind, facts, language, timeZone);
  return {
    payload: { title, body, language, path: facts.path, tag: owed.alert, isUrgent: isUrgent(owed) },
    isUrgent: isUrgent(owed),
    seconds: Math.max(0, Math.ceil((pushExpiryOf(owed, facts, now) - now) / 1000)),
  };
}

export function buildWebhookPayload(owed: AlertOwed, facts: Facts, language: Language, place: SiteInfo): object {
  const { kind, subject, since } = owed;
  // For a vote reminder, use the text that announces the vote. The reminder's own text, "You have not voted yet", would
  // be wrong in a shared chat room.
  const [title, body] = composeNoticeText(
    kind === 'vote-closes' ? 'vote-opens' : kind,
    facts,
    language,
    place.timeZone,
  );
  const url = place.url + facts.path;
  const details =
    kind === 'alarm'
      ? defined({ kind: facts.alarm, location: facts.title || undefined, raisedAt: facts.at })
      : { title: facts.title, until: facts.at };
  return {
    type: { alarm: 'alarm.raised', 'call-for-help': 'call_for_help.opened', 'vote-closes': 'vote.closing' }[kind],
    timestamp: since,
    text: `${title}\n${body}\n${url}`,
    data: { id: subject, url, urgent: isUrgent(owed), ...details },
  };
}
