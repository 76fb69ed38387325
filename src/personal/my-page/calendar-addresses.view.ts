// The calendar addresses in use, and whose calendar each one opens.
import { hash } from 'node:crypto';
import type { PersonErased, PersonEvent } from '#community';
import { isSameCode } from '#kernel';
import { temporal, view, type ReaderOf, type RowsOf } from '#runtime';
import type { CalendarAddressEvent } from './calendar-address.ts';

const tables = {
  /** Unrevoked addresses, keyed by id. `given` is the log position of their creation. The label is encrypted. */
  address: temporal({ person: 'text', codeHash: 'text', label: 'text?', given: 'integer' }, [['person']]),
  /**
   * Keyed by person: the log position at which they were last relinked or erased. Calendar addresses created before
   * then no longer work.
   */
  identity: temporal({ replaced: 'integer' }),
};

function invalidateEarlierAddresses({ identity }: RowsOf<typeof tables>, person: string, replaced: number): void {
  identity.put(person, { replaced });
}

export const calendarAddressesView = view<CalendarAddressEvent | PersonErased | PersonEvent>()({
  name: 'calendar-addresses',
  version: 2,
  tables,
  project: {
    CalendarAddressGiven: ({ data: { address, person, codeHash: hashed, label = null }, position }, rows) =>
      rows.address.open(address, { person, codeHash: hashed, label, given: position }),
    CalendarAddressRevoked: ({ data: { address } }, rows) => rows.address.close(address),
    IdentityReplaced: ({ data, position }, rows) => invalidateEarlierAddresses(rows, data.person, position),
    PersonErased: ({ data, position }, rows) => invalidateEarlierAddresses(rows, data.person, position),
  },
});

/** `<id>.<code>`, with the optional `.ics` that some apps expect. */
const SECRET = /^([0-9a-f-]{36})\.([A-Za-z0-9_-]{43})(?:\.ics)?$/;

/**
 * Returns the id of the person whose calendar a secret address opens. Undefined if the address is unknown or revoked,
 * or was created before its owner was last relinked.
 */
export function findCalendarOwner({ address, identity }: ReaderOf<typeof tables>, secret: string): string | undefined {
  const [, id = '', code = ''] = SECRET.exec(secret) ?? [];
  const row = id === '' ? undefined : address.get(id);
  if (!row || row.given < (identity.get(row.person)?.replaced ?? 0)) return undefined;
  return isSameCode(hash('sha256', code), row.codeHash) ? row.person : undefined;
}
