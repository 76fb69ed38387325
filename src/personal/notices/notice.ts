// Notices on record: what was told to how many, and to whom by name where something's validity hangs on it, or where it did not arrive.
import { hash } from 'node:crypto';
import { BINDING_NOTICES, type Contact, type OptionalNotice } from '#community';
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Instant,
} from '#kernel';
import type { HoldPost, RecordNotice, RecordReturn } from './notice.commands.ts';

/** `confirmation` goes to a new address, and asks whoever reads there to confirm it. */
export type NoticeKind = (typeof BINDING_NOTICES)[number] | OptionalNotice | 'confirmation';

/** What somebody is to be told of. */
export interface NoticeOwed {
  readonly kind: NoticeKind;
  /** Id of what it is about: a proposal, a dispute, a transfer, a protocol … */
  readonly subject: string;
  /** When it fell due: who gave an address later is not told any more. */
  readonly since: Instant;
  /** PersonIds; absent: who is to be told follows from the subject. */
  readonly persons?: readonly string[];
  /** Facts that only the event had. */
  readonly facts?: Readonly<Record<string, string>>;
  /** Everybody up to here has been told: cursor of the list of addresses. */
  readonly after?: string;
  /** How often it was put off. */
  readonly tries?: number;
}

export const noticeStream = (notice: string): string => `notice-${notice}`;

/** How a letter left: over SMTP, or into a directory that somebody has to look into. */
export type Means = 'smtp' | 'file';

interface Told {
  readonly notice: string;
  readonly kind: NoticeKind;
  readonly subject: string;
}

export type NoticeEvent =
  /** Only where the validity of something hangs on it. */
  | Event<
      'NoticeServed',
      Told & {
        readonly person: string;
        readonly by: Means;
        /** Id of the letter, by which it can be told that it came back. */ readonly letter?: string;
      }
    >
  /** `cause`: `NoAddress`, or the status that a mail server gave. `contact`: the address that is not written to any more. */
  | Event<'NoticeFailed', Told & { readonly person: string; readonly cause: string; readonly contact?: string }>
  /** So many letters at one go. `rest`: what is still to be sent, now or when it is due. `unaddressed`: whom it concerned who had no address in use, where all are called. */
  | Event<
      'NoticesSent',
      Told & {
        readonly sent: number;
        readonly failed: number;
        readonly unaddressed?: number;
        readonly by: Means;
        readonly rest: readonly { readonly notice: string; readonly due?: Instant; readonly owed: NoticeOwed }[];
      }
    >;

/** Whom it goes to says who had delegated to whom, which is the owners' to know. */
export const isConfidential = (kind: NoticeKind): boolean => kind === 'delegate-gone';

const stewards = (kind: NoticeKind) => (isConfidential(kind) ? [] : ([{ role: 'steward' }] as const));

export const noticeEvents = describeEvents<NoticeEvent>({
  NoticeServed: { wire: 'notices.notice-served.v1', visibility: ({ person }) => [{ role: 'steward' }, { person }] },
  NoticeFailed: { wire: 'notices.notice-failed.v1', visibility: ({ person, kind }) => [...stewards(kind), { person }] },
  // What is left may name persons.
  NoticesSent: { wire: 'notices.notices-sent.v1', visibility: ({ kind }) => stewards(kind) },
});

/** Whether everybody is called, whose validity hangs on that. */
export const isCall = (kind: NoticeKind): boolean => kind === 'emergency';

/** Whether each person is on record by name: not where everybody is told, as that would be more than the log is for. */
export const isByName = (kind: NoticeKind): boolean => isBinding(kind) && !isCall(kind);

export const isBinding = (kind: NoticeKind): boolean => (BINDING_NOTICES as readonly string[]).includes(kind);

export const recordingNotices = decider<NoticeEvent, null>()({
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
        ...(isByName(kind)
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
 * Id of a letter: kind, what it is about, and the address it goes to, in as few characters as a header's line has room for. The same for the same letter
 * sent again.
 */
export const letterOf = (
  { kind, subject, since }: Pick<NoticeOwed, 'kind' | 'subject' | 'since'>,
  contact: string,
): string => `${kind}-${hash('sha256', `${subject}\n${since}`).slice(0, 12)}.${contactInLetter(contact)}`;

/** Kind and address of a letter, by its id or its Message-ID. */
export function partsOfLetter(id: string): {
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

export const returnStream = (contact: string): string => `returned-${contact}`;

export const returnRejections = defineRejections({
  ReturnedBefore: [409, 'mail to this address has already been stopped', 'You do not need to do anything else.'],
});

/** Letters that a mail server took over, and that came back later. Whoever runs the service says so: a steward could keep somebody from hearing what it is up to. */
export const returning = decider<NoticeEvent, boolean>()({
  name: 'returned-letters',
  initial: false,
  decide: {
    /** `contact`: of whom the letter was for. */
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

/** Of several replicas one sends at a time. */
export const POST_STREAM = 'post-self';

export type PostEvent = Event<'PostHeld', { readonly by: string; readonly until: Instant }>;

export const postEvents = describeEvents<PostEvent>({
  PostHeld: { wire: 'notices.post-held.v1', visibility: () => [{ role: 'steward' }] },
});

export const postRejections = defineRejections({
  PostHeldElsewhere: [
    409,
    'another replica is sending the notices right now',
    'The service handles this automatically, so you do not need to do anything.',
  ],
});

export interface Post {
  readonly by?: string;
  readonly until: Instant;
}

export const holdingPost = decider<PostEvent, Post>()({
  name: 'post',
  initial: { until: '' },
  decide: {
    HoldPost({ by, until }: HoldPost, held, { now }: Act): Decision<PostEvent> {
      if (held.by !== by && now < held.until) return refuse(postRejections.PostHeldElsewhere({ until: held.until }));
      return accept({ type: 'PostHeld', data: { by, until } });
    },
  },
  evolve: (_, { data: { by, until } }) => ({ by, until }),
});

/** The last part of a letter's id. */
export function contactInLetter(contact: string): string {
  return Buffer.from(contact.replaceAll('-', ''), 'hex').toString('base64url');
}
