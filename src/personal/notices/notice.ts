// Events and deciders that record the delivery of notices. They normally record only how many people were notified. A
// person is named only if the notice is binding, is an alarm, or did not reach them.
import { hash } from 'node:crypto';
import { BINDING_NOTICES, type Contact, type OptionalNotice } from '#community';
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Instant,
  defined,
  instantOf,
} from '#kernel';
import type { NewObligation } from '#runtime';
import type { HoldPost, RecordNotice, RecordReturn } from './notice.commands.ts';

/** The notices that tell people who were asked to come that they no longer need to. */
export const ENDINGS = ['incident-closed', 'gathering-cancelled', 'call-ended'] as const;
export type Ending = (typeof ENDINGS)[number];

/** `confirmation` asks the owner of a new address to confirm it. */
export type NoticeKind =
  | (typeof BINDING_NOTICES)[number]
  | OptionalNotice
  | Ending
  | 'gathering-moved'
  | 'confirmation';

export const isEnding = (kind: NoticeKind): kind is Ending => ENDINGS.some((ending) => ending === kind);

/** A notice that is waiting to be sent. */
export interface PendingNotice {
  readonly kind: NoticeKind;
  /** Id of the proposal, dispute, transfer or other thing that the notice is about. */
  readonly subject: string;
  /** When the notice became due. An optional notice is not sent to addresses that were confirmed after this. */
  readonly since: Instant;
  /** The recipients' ids. If absent, they are worked out from the subject. */
  readonly persons?: readonly string[];
  /** Details copied from the event that caused the notice. */
  readonly facts?: Readonly<Record<string, string>>;
  /** A cursor into the list of addresses. Everybody up to here has been notified. */
  readonly after?: string;
  /** Set once those who come first have been notified. `after` then counts the others. */
  readonly hasToldFirst?: true;
  /** How many times sending has been deferred. */
  readonly tries?: number;
}

/** The obligation to send a notice. */
export type Scheduled<Kind extends NoticeKind = NoticeKind> = NewObligation<PendingNotice & { readonly kind: Kind }>;

export const noticeStream = (notice: string): string => `notice-${notice}`;

/** How an email was sent: over SMTP, or as a file in a directory that somebody has to check. */
export type MailTransport = 'smtp' | 'file';

interface NoticeReference {
  readonly notice: string;
  readonly kind: NoticeKind;
  readonly subject: string;
}

export type NoticeEvent =
  /** Recorded only for binding notices. */
  | Event<
      'NoticeServed',
      NoticeReference & {
        readonly person: string;
        readonly by: MailTransport;
        /** The email's id, used to match a bounce. */ readonly letter?: string;
      }
    >
  /**
   * A notice did not reach a person. `cause` is a reason such as `NoAddress`, or the mail server's status. `contact` is
   * set if that address will no longer be used.
   */
  | Event<
      'NoticeFailed',
      NoticeReference & { readonly person: string; readonly cause: string; readonly contact?: string }
    >
  /**
   * One round of a notice was sent. `rest` lists what remains to be sent, now or later. For a notice to all members,
   * `unaddressed` counts the members without a working address.
   */
  | Event<
      'NoticesSent',
      NoticeReference & {
        readonly sent: number;
        readonly failed: number;
        readonly unaddressed?: number;
        /** For an alarm, the people who were emailed. Older events have only the count. */
        readonly emailed?: readonly string[];
        readonly by: MailTransport;
        readonly rest: readonly { readonly notice: string; readonly due?: Instant; readonly owed: PendingNotice }[];
      }
    >;

/**
 * Whether a notice's recipients must be hidden from stewards. The recipients of `delegate-gone` would reveal who had
 * delegated their vote to whom.
 */
export const isConfidential = (kind: NoticeKind): boolean => kind === 'delegate-gone';

const stewardsUnlessConfidential = (kind: NoticeKind) => (isConfidential(kind) ? [] : ([{ role: 'steward' }] as const));

export const noticeEvents = describeEvents<NoticeEvent>({
  NoticeServed: {
    wire: 'notices.notice-served.v1',
    isBookkeeping: true,
    visibility: ({ person }) => [{ role: 'steward' }, { person }],
  },
  NoticeFailed: {
    wire: 'notices.notice-failed.v1',
    isBookkeeping: true,
    visibility: ({ person, kind }) => [...stewardsUnlessConfidential(kind), { person }],
    isNeverForAllMembers: true,
  },
  // Hidden from members, because `rest` may name people.
  NoticesSent: {
    wire: 'notices.notices-sent.v1',
    isBookkeeping: true,
    visibility: ({ kind }) => stewardsUnlessConfidential(kind),
    isNeverForAllMembers: true,
  },
});

/**
 * Whether the notice summons all members to an emergency session. The session's decisions are valid only if it was
 * sent.
 */
export const isSummons = (kind: NoticeKind): boolean => kind === 'emergency';

/** Binding notices are recorded per person, except those sent to every member, which would flood the log. */
export const isRecordedPerPerson = (kind: NoticeKind): boolean => isBindingNotice(kind) && !isSummons(kind);

export const isBindingNotice = (kind: NoticeKind): boolean => BINDING_NOTICES.some((binding) => binding === kind);

export const noticeRecordDecider = decider<NoticeEvent, null>()({
  name: 'notices',
  initial: null,
  decide: {
    RecordNotice(
      { notice, kind, subject, by, served, failed, sent, unaddressed, rest }: RecordNotice,
      _state,
      _act: Act,
    ): Decision<NoticeEvent> {
      const told = { notice, kind, subject };
      return accept<NoticeEvent>(
        ...(isRecordedPerPerson(kind)
          ? served.map((one): NoticeEvent => ({ type: 'NoticeServed', data: { ...told, ...one, by } }))
          : []),
        ...failed.map((one): NoticeEvent => ({ type: 'NoticeFailed', data: { ...told, ...one } })),
        {
          type: 'NoticesSent',
          data: {
            ...told,
            sent,
            failed: failed.length,
            ...(unaddressed === undefined ? {} : { unaddressed }),
            ...(kind === 'alarm' && { emailed: served.map(({ person }) => person) }),
            by,
            rest,
          },
        },
      );
    },
  },
  evolve: (state) => state,
});

/**
 * Builds an email's id from the notice and the recipient's contact id. It is short enough for a header line, and stays
 * the same if the email is sent again.
 */
export const letterIdOf = (
  { kind, subject, since }: Pick<PendingNotice, 'kind' | 'subject' | 'since'>,
  contact: string,
): string => `${kind}-${hash('sha256', `${subject}\n${since}`).slice(0, 12)}.${encodeContactId(contact)}`;

/** Reads the kind and the contact id from an email's id or Message-ID. */
export function parseLetterId(id: string): {
  readonly letter: string;
  readonly kind: NoticeKind;
  readonly contact: string;
} {
  const [, letter = '', kind = '', address = ''] = /^<?(([a-z-]+)-[0-9a-f]{12}\.([\w-]{22}))/.exec(id) ?? [];
  const hex = Buffer.from(address, 'base64url').toString('hex');
  return {
    letter,
    kind: kind as NoticeKind,
    contact: hex.replace(/^(.{8})(.{4})(.{4})(.{4})(.{12})$/, '$1-$2-$3-$4-$5'),
  };
}

export const bounceStream = (contact: string): string => `returned-${contact}`;

const returnRejections = defineRejections({
  ReturnedBefore: [409, 'mail to this address has already been stopped', 'You do not need to do anything else.'],
});

/**
 * Records emails that bounced after the mail server accepted them. Only the operator may report a bounce, because a
 * steward could use a false report to cut somebody off from notices.
 */
export const bounceDecider = decider<NoticeEvent, boolean>()({
  name: 'returned-letters',
  initial: false,
  decide: {
    /**
     * Records a bounce, unless the address is no longer in use. `contact` in the context is the recipient's current
     * contact state.
     */
    RecordReturn(
      { notice, kind, subject, person, contact: to, cause, isGone }: RecordReturn,
      isKnown,
      { contact }: { readonly contact: Contact } & Act,
    ): Decision<NoticeEvent> {
      if (isKnown || contact.inUse !== to) return refuse(returnRejections.ReturnedBefore());
      return accept({
        type: 'NoticeFailed',
        data: { notice, kind, subject, person, cause, ...(isGone ? { contact: to } : {}) },
      });
    },
  },
  evolve: (isKnown, { type, data }) => isKnown || (type === 'NoticeFailed' && data.contact !== undefined),
});

/** The stream of the lease that lets only one replica send email at a time. */
export const POST_STREAM = 'post-self';

export type PostEvent = Event<'PostHeld', { readonly by: string; readonly until: Instant }>;

export const postEvents = describeEvents<PostEvent>({
  PostHeld: { wire: 'notices.post-held.v1', visibility: () => [{ role: 'steward' }] },
});

const postRejections = defineRejections({
  PostHeldElsewhere: [
    409,
    'another replica is sending the emails right now',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

export interface MailLease {
  readonly by?: string;
  readonly until: Instant;
}

export const mailLeaseDecider = decider<PostEvent, MailLease>()({
  name: 'post',
  initial: { until: '' },
  decide: {
    HoldPost({ by, until }: HoldPost, held, { now }: Act): Decision<PostEvent> {
      if (held.by !== by && now < held.until) return refuse(postRejections.PostHeldElsewhere({ until: held.until }));
      return accept({ type: 'PostHeld', data: { by, until } });
    },
  },
  evolve: (lease, { type, data: { by, until } }) => (type === 'PostHeld' ? { by, until } : ignoreUnknown(lease, type)),
});

/** Encodes a contact id as the last part of an email's id. */
export function encodeContactId(contact: string): string {
  return Buffer.from(contact.replaceAll('-', ''), 'hex').toString('base64url');
}

export const noticeKey = (kind: NoticeKind, subject: string): string => `${kind}.${subject}`;

export interface Happened {
  readonly time: number;
}

export function scheduleNotice<Kind extends NoticeKind>(
  { time }: Happened,
  kind: Kind,
  subject: string,
  rest: Pick<PendingNotice, 'persons' | 'facts'> = {},
  due?: Instant,
): Scheduled<Kind> {
  const data = { kind, subject, since: due ?? instantOf(time), ...rest };
  return { key: noticeKey(kind, subject), data, ...defined({ due }) };
}
