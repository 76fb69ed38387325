// Finds the email addresses that a notice goes to.
import { setImmediate as turn } from 'node:timers/promises';
import type { CommunityTables } from '#community';
import type { AddressedNotice } from './addressed-notice.ts';
import { isBindingNotice, type PendingNotice } from './notice.ts';
import type { NoticesTables } from './notices.queries.ts';

/** How many emails are sent at a time. */
const BATCH = 50;

interface Tables {
  readonly community: CommunityTables;
  readonly notices: NoticesTables;
}

type ContactRow = NonNullable<ReturnType<Tables['notices']['contact']['get']>>;

/**
 * Returns the encrypted address to send a notice to, or undefined if the person should not get it. An optional notice
 * is skipped if the person has turned it off, or confirmed their address only after the notice became due.
 */
export function recipientAddressOf(
  { key: person, state, address, confirmedAt, off, awaiting, awaitingAddress }: ContactRow,
  { kind, since, facts }: PendingNotice,
  { ends }: AddressedNotice,
): string | undefined {
  if (kind === 'confirmation') return awaiting === facts?.['contact'] ? (awaitingAddress ?? undefined) : undefined;
  if (state !== 'in-use' || address === null || confirmedAt === null) return undefined;
  if (isBindingNotice(kind)) return address;
  const settings = ends?.filter(({ concerns }) => concerns(person)) ?? [{ kind }];
  const isWanted = settings.some((one) => !off.some((unwanted) => unwanted === one.kind));
  return isWanted && confirmedAt <= since ? address : undefined;
}

/** Counts the recipients who have no working address. */
export async function countUnreachable(
  { concerns = () => true }: AddressedNotice,
  { community, notices }: Tables,
): Promise<number> {
  let read = 0;
  let number = 0;
  for (const { key } of community.member.scan()) {
    if (++read % 1_000 === 0) await turn();
    if (concerns(key) && notices.contact.get(key)?.state !== 'in-use') number += 1;
  }
  return number;
}

interface Batch {
  readonly persons: readonly string[];
  /** The pending notice to store if sending has to stop before this batch. */
  readonly from: PendingNotice;
}

export function* batchRecipients(
  owed: PendingNotice,
  { persons: named, concerns = () => true, comesFirst }: AddressedNotice,
  { notices }: Tables,
): Generator<Batch> {
  const persons = owed.persons ?? named;
  if (persons) {
    for (let at = 0; at < persons.length; at += BATCH)
      yield { persons: persons.slice(at, at + BATCH).filter(concerns), from: { ...owed, persons: persons.slice(at) } };
  } else if (comesFirst) {
    const { after: _after, ...fromStart } = owed;
    if (!owed.hasToldFirst) yield* batchAddresses(owed, (person) => comesFirst(person) && concerns(person), notices);
    const rest: PendingNotice = owed.hasToldFirst ? owed : { ...fromStart, hasToldFirst: true };
    yield* batchAddresses(rest, (person) => !comesFirst(person) && concerns(person), notices);
  } else yield* batchAddresses(owed, concerns, notices);
}

function* batchAddresses(
  owed: PendingNotice,
  concerns: (person: string) => boolean,
  notices: NoticesTables,
): Generator<Batch> {
  for (let { after: cursor } = owed; ;) {
    const { rows, next } = notices.contact.list({
      where: { state: 'in-use' },
      limit: BATCH,
      ...(cursor === undefined ? {} : { after: cursor }),
    });
    yield {
      persons: rows.map(({ key }) => key).filter(concerns),
      from: cursor === undefined ? owed : { ...owed, after: cursor },
    };
    if (next === undefined) return;
    cursor = next;
  }
}
