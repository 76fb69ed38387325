// Builds a vote's roll from the log and seals it. The seal is a Merkle root (RFC 6962, section 2.1) over salted
// entries, so each voter can prove their own entry but nobody can recover the list.
import { HASH_BYTES, hmacOf, leafHash, levelAbove, merkleRoot, rootOfPath } from '#kernel';
import {
  applyEventToAdmissions,
  ROLL_EVENTS,
  qualifiesForRoll,
  type Admission,
  type MembershipEvent,
  type RegisterEvent,
} from '#community';
import type { WholeLog } from '#runtime';
import { readAttendeesAt } from './presence.ts';
import { applyRollCorrections } from '../proposal-state/on-roll.ts';
import type { ExistingProposal } from '../proposal-state/proposal.ts';

/**
 * The salt for one voter's roll entry. It is an HMAC-SHA-256 under the service's roll key, so it can be given to that
 * voter without revealing anyone else's. `vote` is a `voteKey`.
 */
export const deriveRollSalt = (key: Uint8Array, vote: string, person: string): Buffer =>
  Buffer.from(hmacOf(key, `${vote}\n${person}`, 'hex'), 'hex');

/** The Merkle leaf hash of a voter's roll entry, computed over their salt followed by their PersonId. */
const hashRollEntry = (key: Uint8Array, vote: string, person: string): Buffer =>
  leafHash(deriveRollSalt(key, vote, person), Buffer.from(person));

/** The people on a vote's roll, from the memberships in the log at the freeze. */
export function readRoll(
  {
    at,
    membershipBeforeFreeze,
    corrections,
    emergency,
    council,
    councillors = [],
    atTable,
  }: NonNullable<ExistingProposal['frozen']>,
  log: WholeLog,
): readonly string[] {
  // The council that met. Some of it may have left the community before the record was confirmed.
  if (atTable) return councillors;
  const admissions = new Map<string, readonly Admission[]>();
  for (const event of log.events<MembershipEvent | Extract<RegisterEvent, { type: 'MembersEntered' }>>(
    [...ROLL_EVENTS, 'MembersEntered'],
    0,
    at.position,
  )) {
    if (event.type === 'MembersEntered') {
      const { position, time } = event;
      for (const { person } of event.data.members) admissions.set(person, [{ position, time, as: 'admitted' }]);
      continue;
    }
    const { person } = event.data;
    admissions.set(person, applyEventToAdmissions(admissions.get(person) ?? [], event));
  }
  const members = [...admissions].flatMap(([person, own]) =>
    own.some((one) => qualifiesForRoll(one, at, membershipBeforeFreeze)) ? [person] : [],
  );
  if (council) return members.filter((person) => councillors.includes(person));
  const eligible = applyRollCorrections(members, corrections);
  const present = emergency && readAttendeesAt(emergency.session, at.position, log);
  return present ? eligible.filter((person) => present.has(person)) : eligible;
}

/** The leaf hashes, sorted by PersonId. */
const hashRollEntries = (key: Uint8Array, vote: string, persons: readonly string[]): Buffer[] =>
  persons.toSorted().map((person) => hashRollEntry(key, vote, person));

/** Computes a roll's size and Merkle root. */
export function computeRollSeal(
  key: Uint8Array,
  vote: string,
  persons: readonly string[],
): { size: number; root: string } {
  const leaves = hashRollEntries(key, vote, persons);
  return { size: leaves.length, root: merkleRoot(leaves).toString('hex') };
}

/** Proof that a person is on a sealed roll, given only to that person. Hashes and salt are in hexadecimal. */
export interface RollEntry {
  readonly person: string;
  readonly salt: string;
  /** The entry's index on the roll, from 0. */
  readonly index: number;
  readonly size: number;
  /** The Merkle proof: the sibling hashes from the entry up to the root (RFC 6962, section 2.1.1). */
  readonly path: readonly string[];
  readonly root: string;
}

/**
 * A roll's Merkle tree, from which any entry can be proved quickly. Leaves are not stored, but recomputed from
 * `persons`.
 */
export interface RollTree {
  readonly vote: string;
  readonly size: number;
  readonly root: string;
  /** The sorted PersonIds, concatenated. All have the same length. */
  readonly persons: string;
  /** The concatenated hashes of each level above the leaves, from the lowest level to the root. */
  readonly levels: readonly Uint8Array[];
}

export function buildRollTree(key: Uint8Array, vote: string, persons: readonly string[]): RollTree {
  let level: readonly Buffer[] = hashRollEntries(key, vote, persons);
  const size = level.length;
  const levels: Uint8Array[] = [];
  while (level.length > 1) {
    level = levelAbove(level);
    levels.push(Buffer.concat(level));
  }
  return { vote, size, root: merkleRoot(level).toString('hex'), persons: persons.toSorted().join(''), levels };
}

/** Binary search for a person in a sorted list; undefined if they are not in it. */
function indexOfPerson(person: string, size: number, at: (index: number) => string): number | undefined {
  let from = 0;
  let to = size;
  while (from < to) {
    const middle = (from + to) >> 1;
    if (at(middle) < person) from = middle + 1;
    else to = middle;
  }
  return from < size && at(from) === person ? from : undefined;
}

/** A person's entry with its Merkle proof; undefined if they are not on the roll. */
export function proveRollEntry(
  key: Uint8Array,
  { vote, size, root, persons, levels }: RollTree,
  person: string,
): RollEntry | undefined {
  const length = persons.length / size;
  const personAt = (place: number): string => persons.slice(place * length, (place + 1) * length);
  const index = indexOfPerson(person, size, personAt);
  if (index === undefined) return undefined;
  const beside = index ^ 1;
  const path = beside < size ? [hashRollEntry(key, vote, personAt(beside)).toString('hex')] : [];
  for (const [height, hashes] of levels.entries()) {
    const at = ((index >> (height + 1)) ^ 1) * HASH_BYTES;
    if (at < hashes.length) path.push(Buffer.from(hashes.subarray(at, at + HASH_BYTES)).toString('hex'));
  }
  return { person, salt: deriveRollSalt(key, vote, person).toString('hex'), index, size, path, root };
}

/**
 * Computes the root from an entry's proof (RFC 9162, section 2.1.3.2); undefined if the path does not fit the roll's
 * size.
 */
export function rootFromRollEntry({ person, salt, index, size, path }: Omit<RollEntry, 'root'>): string | undefined {
  const leaf = leafHash(Buffer.from(salt, 'hex'), Buffer.from(person));
  const siblings = path.map((sibling) => Buffer.from(sibling, 'hex'));
  return rootOfPath(leaf, index, size, siblings)?.toString('hex');
}
