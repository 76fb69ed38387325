// Queries on notices: a person's own address and settings, and which notices reached whom.
import { BINDING_NOTICES, contactEvents, contactStream, OPTIONAL_NOTICES, type OptionalNotice } from '#community';
import type { LogReader } from '#event-log';
import type { Viewer, Instant } from '#kernel';
import type { Language } from '#messages';
import type { Page, Read, ReaderOf, Secrets } from '#runtime';
import type { RecordReturn } from './notice.commands.ts';
import { noticeEvents, noticeStream, parseLetterId, type MailTransport, noticeKey } from './notice.ts';
import { CONTACT_STATES, type noticesView, type ServiceState } from './notices.view.ts';

type T = (typeof noticesView)['tables'];
export type NoticesTables = ReaderOf<T>;
export type ServiceRow = Read<T['service']['columns']>;

export interface ContactShown {
  readonly state: (typeof CONTACT_STATES)[number];
  /** The confirmed email address, decrypted. Null if there is none. */
  readonly address: string | null;
  /** The mail server's reason, if sending to this address has stopped. */
  readonly cause: string | null;
  /** A new address that awaits confirmation, and the deadline. */
  readonly awaiting: { readonly address: string; readonly until: Instant } | null;
}

const textOrNull = { type: ['string', 'null'] };
const awaiting = {
  address: { type: 'string', description: 'The new email address.' },
  until: { type: 'string', format: 'date-time', description: 'The deadline for confirming it.' },
};

/** JSON schemas of the contact's properties. */
export const CONTACT_PROPERTIES: Readonly<Record<keyof ContactShown, object>> = {
  state: {
    type: 'string',
    enum: CONTACT_STATES,
    description: 'The status of your address. `refused` means an email bounced: enter an address again to get more.',
  },
  address: { ...textOrNull, description: 'Your confirmed email address, if any.' },
  cause: { ...textOrNull, description: 'What the mail server said.' },
  awaiting: {
    type: ['object', 'null'],
    properties: awaiting,
    required: Object.keys(awaiting),
    description: 'A new address awaiting confirmation, if any.',
  },
};

export interface MyNotices extends ContactShown {
  readonly language: Language | null;
  readonly off: readonly OptionalNotice[];
  /** The notices that can be switched off. */
  readonly optional: readonly OptionalNotice[];
  /** The notices that cannot be switched off, because a decision's validity depends on them. */
  readonly binding: readonly (typeof BINDING_NOTICES)[number][];
  /** The latest notices recorded for this person. */
  readonly onRecord: readonly ServiceRow[];
}

/** A person's decrypted contact details. Show them only to that person. */
export function readOwnContact(
  { contact }: NoticesTables,
  secrets: Pick<Secrets, 'open'>,
  person: string,
): ContactShown {
  const row = contact.get(person);
  const decryptOrNull = (sealed: string | null | undefined): string | null =>
    sealed ? (secrets.open(sealed) ?? null) : null;
  const awaiting = decryptOrNull(row?.awaitingAddress);
  return {
    state: row?.state ?? 'none',
    address: decryptOrNull(row?.address),
    cause: row?.cause ?? null,
    awaiting: awaiting !== null && row?.awaitingUntil ? { address: awaiting, until: row.awaitingUntil } : null,
  };
}

export function readOwnNotices(tables: NoticesTables, secrets: Pick<Secrets, 'open'>, person: string): MyNotices {
  const row = tables.contact.get(person);
  return {
    ...readOwnContact(tables, secrets, person),
    language: row?.language ?? null,
    off: row?.off ?? [],
    optional: OPTIONAL_NOTICES,
    binding: BINDING_NOTICES,
    onRecord: tables.service.list({ where: { person }, order: 'newest' }).rows,
  };
}

/** Whether the person needs a new confirmation code, because theirs has expired or was only written to a file. */
export function needsNewCode(
  log: Pick<LogReader, 'readStream'>,
  person: string,
  { awaiting }: ContactShown,
  now: Instant,
): boolean {
  if (!awaiting) return false;
  const findLastEvent = (stream: string, type: string) =>
    log.readStream(stream).findLast((entry) => !entry.void && entry.type === type);
  const sent = findLastEvent(noticeStream(noticeKey('confirmation', person)), noticeEvents.NoticesSent.wire);
  const entered = findLastEvent(contactStream(person), contactEvents.ContactEntered.wire);
  const wasFiled =
    sent !== undefined &&
    sent.position > (entered?.position ?? 0) &&
    (sent.data as { readonly by: MailTransport }).by === 'file';
  return wasFiled || awaiting.until <= now;
}

/** Whether to warn a steward that emails are only written to files, and so reach nobody. */
export const shouldWarnOfNoMail = (means: MailTransport, { roles }: Viewer): boolean =>
  means === 'file' && roles.includes('steward');

/** Finds the recipient and the notice of a bounced email from its id. */
export function findBouncedLetter(
  { contact, service }: NoticesTables,
  id: string,
): Omit<RecordReturn, 'cause' | 'isGone'> | undefined {
  const { letter, kind, contact: to } = parseLetterId(id);
  const person = contact.list({ where: { contact: to }, limit: 1 }).rows[0]?.key;
  if (person === undefined) return undefined;
  // Find the notice that the email belonged to. That is possible only for notices that are recorded per person.
  const row = service
    .list({ where: { person }, order: 'newest', limit: 500 })
    .rows.find((one) => one.letter === letter);
  return {
    notice: row ? row.key.slice(0, row.key.lastIndexOf('/')) : letter,
    kind,
    subject: row?.subject ?? '',
    person,
    contact: to,
  };
}

/** The notices recorded per person, newest first, optionally filtered by delivery status. */
export const listRecordedNotices = (
  { service }: NoticesTables,
  { state, ...page }: { readonly state?: ServiceState; readonly after?: string; readonly limit?: number },
): Page<ServiceRow> => service.list({ order: 'newest', ...page, ...(state === undefined ? {} : { where: { state } }) });
