// Works out which members cannot vote online yet, and the status of their letters.
import { deriveLetterCode, type CommunityTables } from '#community';
import type { Instant } from '#kernel';

export interface LetterMade {
  readonly person: string;
  readonly code: string;
  readonly madeAt: Instant;
  readonly until: Instant;
}

export interface Letters {
  /** How many imported members have no identity yet. */
  readonly waiting: number;
  /** Ids of the first people who need a letter, up to `MAX_LETTERS`. */
  readonly without: readonly string[];
  /** How many people need a letter in total. */
  readonly needed: number;
  /** The unanswered letters that this steward created. Nobody else may see their codes. */
  readonly own: readonly LetterMade[];
  readonly others: number;
  /** How many people have entered their code and are waiting for a steward to confirm their identity. */
  readonly claimed: number;
}

/** The most letters created at once. Each is a page to print and an entry in the log. */
export const MAX_LETTERS = 100;
/** How many people to process before yielding to the event loop. */
const STEP = 500;

/**
 * Sorts the imported members who have no identity by the status of their letter. `by` is the steward who is asking.
 * `key` is the service's key from which the codes are derived.
 */
export function* collectLetterStatus(
  { member, relinking }: CommunityTables,
  by: string | undefined,
  now: Instant,
  key: Uint8Array,
): Generator<undefined, Letters> {
  const without: string[] = [];
  const own: LetterMade[] = [];
  let waiting = 0;
  let needed = 0;
  let others = 0;
  let claimed = 0;
  for (const { key: person, endsAt } of member.scan({ status: 'member', onPaper: true })) {
    // Skip members who are being struck off.
    if (endsAt !== null) continue;
    if (++waiting % STEP === 0) yield;
    const row = relinking.get(person);
    if (!row || row.expiresAt <= now) {
      needed += 1;
      if (without.length < MAX_LETTERS) without.push(person);
    } else if (row.claimedBy.length > 0) claimed += 1;
    else if (row.movedBy === by && row.letter !== null)
      own.push({ person, code: deriveLetterCode(key, row.letter), madeAt: row.movedAt, until: row.expiresAt });
    else others += 1;
  }
  return { waiting, without, needed, own, others, claimed };
}
