// The view of each person's email address and notice settings, and of which notices reached whom.
import { unwantedNoticesOf, type ContactEvent, type OptionalNotice, type PersonErased } from '#community';
import { instantOf, type Recorded } from '#kernel';
import type { Language } from '#messages';
import { json, nullable, oneOf, temporal, view, type Row, type RowsOf } from '#runtime';
import { isConfidential, type MailTransport, type NoticeEvent, type NoticeKind } from './notice.ts';

/** `refused` means that a mail server rejected an email, so nothing more is sent to the address. */
export const CONTACT_STATES = ['none', 'in-use', 'refused'] as const;
export const SERVICE_STATES = ['served', 'failed'] as const;
export type ServiceState = (typeof SERVICE_STATES)[number];

const tables = {
  /** Keyed by person. Addresses are encrypted. */
  contact: temporal(
    {
      state: oneOf<(typeof CONTACT_STATES)[number]>(),
      contact: 'text?',
      address: 'text?',
      confirmedAt: 'instant?',
      /** The mail server's reason for refusing. */
      cause: 'text?',
      /**
       * The contact id of a new address that awaits confirmation. The next two columns hold that address and its
       * deadline.
       */
      awaiting: 'text?',
      awaitingAddress: 'text?',
      awaitingUntil: 'instant?',
      off: json<readonly OptionalNotice[]>(),
      language: nullable(oneOf<Language>()),
    },
    [['state'], ['contact']],
  ),
  /** The delivery status of notices that are recorded per person, keyed by `<notice>/<person>`. */
  service: temporal(
    {
      person: 'text',
      kind: oneOf<NoticeKind>(),
      subject: 'text',
      state: oneOf<ServiceState>(),
      cause: 'text?',
      by: nullable(oneOf<MailTransport>()),
      letter: 'text?',
      at: 'instant',
    },
    [['person'], ['state']],
  ),
};

type Rows = RowsOf<typeof tables>;
type Contact = Row<typeof tables.contact.columns>;

const EMPTY_CONTACT: Contact = {
  state: 'none',
  contact: null,
  address: null,
  confirmedAt: null,
  cause: null,
  awaiting: null,
  awaitingAddress: null,
  awaitingUntil: null,
  off: [],
  language: null,
};

function updateContact({ contact }: Rows, person: string, patch: (now: Contact) => Partial<Contact>): void {
  const now = contact.current(person);
  if (now) contact.change(person, patch(now));
  else contact.open(person, { ...EMPTY_CONTACT, ...patch(EMPTY_CONTACT) });
}

function recordDelivery(
  { service }: Rows,
  { data, time }: Recorded<Extract<NoticeEvent, { type: 'NoticeServed' | 'NoticeFailed' }>>,
  rest: Pick<Row<typeof tables.service.columns>, 'state' | 'cause' | 'by' | 'letter'>,
): void {
  const { notice, person, kind, subject } = data;
  service.put(`${notice}/${person}`, { person, kind, subject, at: instantOf(time), ...rest });
}

export const noticesView = view<ContactEvent | NoticeEvent | PersonErased>()({
  name: 'notices',
  version: 3,
  tables,
  project: {
    ContactEntered: ({ data: { person, contact, address, until } }, rows) =>
      updateContact(rows, person, () => ({ awaiting: contact, awaitingAddress: address, awaitingUntil: until })),
    ContactConfirmed: ({ data: { person }, time }, rows) =>
      updateContact(rows, person, ({ awaiting, awaitingAddress }) => ({
        state: 'in-use',
        contact: awaiting,
        address: awaitingAddress,
        confirmedAt: instantOf(time),
        cause: null,
        awaiting: null,
        awaitingAddress: null,
        awaitingUntil: null,
      })),
    ContactWithdrawn: ({ data: { person } }, rows) =>
      updateContact(rows, person, ({ off, language }) => ({ ...EMPTY_CONTACT, off, language })),
    PersonErased: ({ data: { person } }, rows) => updateContact(rows, person, () => EMPTY_CONTACT),
    NoticesChosen: ({ data }, rows) =>
      updateContact(rows, data.person, () => ({ off: unwantedNoticesOf(data), language: data.language ?? null })),
    NoticeServed: (event, rows) =>
      recordDelivery(rows, event, {
        state: 'served',
        cause: null,
        by: event.data.by,
        letter: event.data.letter ?? null,
      }),
    NoticeFailed(event, rows) {
      const { person, kind, cause, contact } = event.data;
      if (!isConfidential(kind)) recordDelivery(rows, event, { state: 'failed', cause, by: null, letter: null });
      if (contact !== undefined && rows.contact.current(person)?.contact === contact)
        rows.contact.change(person, { state: 'refused', cause });
    },
  },
});
