// A person's notice settings: their email address, their language and the notices that they want. The address is
// encrypted with the person's key, and is used only after they confirm it.
import { createHmac } from 'node:crypto';
import {
  accept,
  after,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  instantOf,
  isSameCode,
  msOf,
  refuse,
  type Act,
  type Event,
  type Instant,
  type Recorded,
} from '#kernel';
import { matchLanguage, type Language } from '#messages';
import type { Encrypted } from '#runtime';
import type { ChooseNotices, ConfirmContact, EnterContact, WithdrawContact } from './contact.commands.ts';
import type { PersonId } from '../directory/person.ts';

export const contactStream = (person: PersonId): string => `contact-${person}`;

/** Notices that a person cannot turn off. Each belongs to a procedure that is valid only if the person was notified. */
export const BINDING_NOTICES = [
  'hearing',
  'arbiter',
  'suspension',
  'judge',
  'relinking',
  'striking',
  'trustee',
  'emergency',
  'on-paper',
  'objection',
  'case-opened',
  'case-judge',
  'case-closed',
  'council-vote',
] as const;
export const OPTIONAL_NOTICES = [
  'vote-opens',
  'vote-closes',
  'result',
  'inadmissible',
  'freeze',
  'veto',
  'rebase',
  'ruling',
  'refusal',
  'appointment',
  'term-ends',
  'sunset',
  'delegate-gone',
  'offer-lapses',
  'token',
  'session',
  'session-off',
  'correction',
  'alarm',
  'call-for-help',
  'loan-due',
] as const;
export type OptionalNotice = (typeof OPTIONAL_NOTICES)[number];

/** Picks the first supported language from the given BCP 47 tags, or English if none is supported. */
export const pickNoticeLanguage = (...wanted: readonly (string | null)[]): Language =>
  wanted.map((tag) => matchLanguage(tag ?? '')).find(Boolean) ?? 'en';

/** The locale for dates in a notice. It keeps the region, as in `de-AT`, if the language is supported. */
export function noticeLocaleOf(language: string): string {
  const written = pickNoticeLanguage(language);
  return language.toLowerCase().split('-', 1)[0] === written ? language : written;
}

export type ContactEvent =
  /**
   * The person has entered an email address, and must confirm it by `until`. Until they confirm it, any earlier address
   * stays in use.
   */
  | Event<
      'ContactEntered',
      { readonly person: PersonId; readonly contact: string; readonly address: Encrypted; readonly until: Instant }
    >
  | Event<'ContactConfirmed', { readonly person: PersonId; readonly contact: string }>
  | Event<'ContactWithdrawn', { readonly person: PersonId }>
  /** `off` lists the unwanted notices. `language` defaults to the community's. */
  | Event<
      'NoticesChosen',
      {
        readonly person: PersonId;
        readonly off: readonly OptionalNotice[];
        readonly language?: Language;
        /** Missing if the choice was made before `loan-due` existed. That notice then follows `offer-lapses`. */
        readonly coversLoans?: true;
      }
    >;

const visibleToOwner = ({ person }: { readonly person: PersonId }) => [{ person }];

type NoticesChosen = Extract<ContactEvent, { type: 'NoticesChosen' }>['data'];

/**
 * Upgrades a version 1 event, which had no `result` notice. That notice is turned off for people who had turned off
 * both `vote-opens` and `vote-closes`.
 */
const upcastNoticesChosenV1 = (before: NoticesChosen): NoticesChosen =>
  before.off.includes('vote-opens') && before.off.includes('vote-closes')
    ? { ...before, off: [...before.off, 'result'] }
    : before;

/** The unwanted notices. In a choice from before `loan-due`, it follows `offer-lapses`, so that nobody is resubscribed. */
export const unwantedNoticesOf = ({ off, coversLoans }: NoticesChosen): readonly OptionalNotice[] =>
  !coversLoans && off.includes('offer-lapses') ? [...off, 'loan-due'] : off;

export const contactEvents = describeEvents<ContactEvent>({
  ContactEntered: { wire: 'community.contact-entered.v1', visibility: visibleToOwner },
  ContactConfirmed: { wire: 'community.contact-confirmed.v1', visibility: visibleToOwner },
  ContactWithdrawn: { wire: 'community.contact-withdrawn.v1', visibility: visibleToOwner },
  NoticesChosen: {
    wire: 'community.notices-chosen.v2',
    visibility: visibleToOwner,
    upcasters: { 'community.notices-chosen.v1': upcastNoticesChosenV1 },
  },
});

const contactRejections = defineRejections({
  TooManyAddresses: [
    409,
    'you have entered five addresses in one day',
    'That is the limit, because each one gets an email. Try again tomorrow.',
  ],
  NothingToConfirm: [
    409,
    'no address is waiting to be confirmed',
    'Codes last seven days. Enter your address again to get a new one.',
  ],
  WrongCode: [403, 'this is not the code we sent you', 'Check the latest email, or ask for a new code.'],
  NoContact: [409, 'we have no email address for you', 'There is nothing to remove.'],
});

const A_DAY = 86_400_000;
const MAX_ADDRESSES_PER_DAY = 5;

export interface Contact {
  /** Id of the confirmed address, unless it was withdrawn. */
  readonly inUse?: string;
  readonly awaiting?: { readonly contact: string; readonly until: Instant };
  readonly off: readonly OptionalNotice[];
  /** When the latest addresses were entered, in ms. Used for the daily limit. */
  readonly entered: readonly number[];
}

function evolve(state: Contact, event: Recorded<ContactEvent>): Contact {
  const { awaiting: _awaiting, ...rest } = state;
  switch (event.type) {
    case 'ContactEntered': {
      const { contact: id, until } = event.data;
      return {
        ...rest,
        awaiting: { contact: id, until },
        entered: [...state.entered, event.time].slice(-MAX_ADDRESSES_PER_DAY),
      };
    }
    case 'ContactConfirmed':
      return { ...rest, inUse: event.data.contact };
    case 'ContactWithdrawn': {
      const { inUse: _inUse, ...left } = rest;
      return left;
    }
    case 'NoticesChosen':
      return { ...state, off: unwantedNoticesOf(event.data) };
    default:
      return ignoreUnknown(state, event);
  }
}

const initial: Contact = { off: [], entered: [] };
export const contact = { name: 'contact', initial, evolve };

/** True if the person has a confirmed address and has not turned this notice off. */
export const wantsNotice = ({ inUse, off }: Contact, notice: OptionalNotice): boolean =>
  inUse !== undefined && !off.includes(notice);

/** The name of the service-wide secret key from which confirmation codes are derived. */
export const CONTACT_KEY = 'contact';

/** The confirmation code sent to a new address: 12 hexadecimal digits derived from the contact's id. */
export const deriveContactCode = (key: Uint8Array, id: string): string =>
  createHmac('sha256', key).update(id).digest('hex').slice(0, 12);

interface Context {
  readonly codeOf: (contact: string) => string;
}

export const contactDecider = decider<ContactEvent, Contact>()({
  ...contact,
  name: 'contacting',
  decide: {
    EnterContact({ address }: EnterContact, { entered }, { actor, now, newId }: Context & Act) {
      const [first = -Infinity] = entered.length < MAX_ADDRESSES_PER_DAY ? [] : entered;
      if (msOf(now) - first < A_DAY)
        return refuse(contactRejections.TooManyAddresses({ again: instantOf(first + A_DAY) }));
      return accept({
        type: 'ContactEntered',
        data: { person: actor, contact: newId(), address, until: after(now, { days: 7 }) },
      });
    },

    ConfirmContact({ code }: ConfirmContact, { awaiting }, { actor, now, codeOf }: Context & Act) {
      if (!awaiting || now >= awaiting.until) return refuse(contactRejections.NothingToConfirm());
      if (!isSameCode(code.toLowerCase(), codeOf(awaiting.contact))) return refuse(contactRejections.WrongCode());
      return accept({ type: 'ContactConfirmed', data: { person: actor, contact: awaiting.contact } });
    },

    WithdrawContact(_: WithdrawContact, { inUse, awaiting }, { actor }: Context & Act) {
      if (inUse === undefined && !awaiting) return refuse(contactRejections.NoContact());
      return accept({ type: 'ContactWithdrawn', data: { person: actor } });
    },

    ChooseNotices({ off, language }: ChooseNotices, _, { actor }: Context & Act) {
      return accept({
        type: 'NoticesChosen',
        data: { person: actor, off, coversLoans: true, ...(language === undefined ? {} : { language }) },
      });
    },
  },
});
