// Notices as a view: where each person is written to, what is wanted, and which notices reached whom, or did not.
import type { ContactEvent, PersonErased } from '#community';
import { instantOf } from '#kernel';
import { temporal, view, type RowsOf } from '#runtime';
import { isConfidential, type NoticeEvent } from './notice.ts';

/** in-use: written to · refused: a mail server did not take a letter, so no more is sent there. */
export const CONTACT_STATES = ['none', 'in-use', 'refused'] as const;
export const SERVICE_STATES = ['served', 'failed'] as const;

const tables = {
  /** By PersonId. Addresses are sealed. */
  contact: temporal(
    {
      state: 'text',
      contact: 'text?',
      address: 'text?',
      confirmedAt: 'instant?',
      /** What the mail server said. */
      cause: 'text?',
      /** An address that is to be confirmed: its id, itself, and by when. */
      awaiting: 'text?',
      awaitingAddress: 'text?',
      awaitingUntil: 'instant?',
      off: 'json',
      language: 'text?',
    },
    [['state'], ['contact']],
  ),
  /** Notices to one person that are on record by name: `<notice>/<person>`. */
  service: temporal(
    {
      person: 'text',
      kind: 'text',
      subject: 'text',
      state: 'text',
      cause: 'text?',
      by: 'text?',
      letter: 'text?',
      at: 'instant',
    },
    [['person'], ['state']],
  ),
};

type Rows = RowsOf<typeof tables>;
type Contact = NonNullable<ReturnType<Rows['contact']['current']>>;

const NOBODYS: Contact = {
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

function change({ contact }: Rows, person: string, patch: (now: Contact) => Partial<Contact>): void {
  const now = contact.current(person);
  if (now) contact.change(person, patch(now));
  else contact.open(person, { ...NOBODYS, ...patch(NOBODYS) });
}

function onRecord(
  { service }: Rows,
  {
    data,
    time,
  }: {
    readonly data: {
      readonly notice: string;
      readonly person: string;
      readonly kind: string;
      readonly subject: string;
    };
    readonly time: number;
  },
  rest: {
    readonly state: string;
    readonly cause: string | null;
    readonly by: string | null;
    readonly letter: string | null;
  },
): void {
  const { notice, person, kind, subject } = data;
  const key = `${notice}/${person}`;
  const row = { person, kind, subject, at: instantOf(time), ...rest };
  if (service.current(key)) service.change(key, row);
  else service.open(key, row);
}

export const noticesView = view<ContactEvent | NoticeEvent | PersonErased>()({
  name: 'notices',
  version: 2,
  tables,
  project: {
    ContactEntered: ({ data: { person, contact, address, until } }, rows) =>
      change(rows, person, () => ({ awaiting: contact, awaitingAddress: address, awaitingUntil: until })),
    ContactConfirmed: ({ data: { person }, time }, rows) =>
      change(rows, person, ({ awaiting, awaitingAddress }) => ({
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
      change(rows, person, ({ off, language }) => ({ ...NOBODYS, off, language })),
    PersonErased: ({ data: { person } }, rows) => change(rows, person, () => NOBODYS),
    NoticesChosen: ({ data: { person, off, language = null } }, rows) =>
      change(rows, person, () => ({ off, language })),
    NoticeServed: (event, rows) =>
      onRecord(rows, event, { state: 'served', cause: null, by: event.data.by, letter: event.data.letter ?? null }),
    NoticeFailed(event, rows) {
      const { person, kind, cause, contact } = event.data;
      if (!isConfidential(kind)) onRecord(rows, event, { state: 'failed', cause, by: null, letter: null });
      if (contact !== undefined && rows.contact.current(person)?.contact === contact)
        rows.contact.change(person, { state: 'refused', cause });
    },
  },
});
