// Who cannot vote on a screen yet, and how far their letters have got.
import { letterCode, type CommunityTables } from '#community';
import type { Instant } from '#kernel';

export interface LetterMade {
  readonly person: string;
  readonly code: string;
  readonly madeAt: Instant;
  readonly until: Instant;
}

export interface Letters {
  /** Members by a register without an identity. */
  readonly waiting: number;
  /** PersonIds of those who need a letter, the first ones. */
  readonly without: readonly string[];
  /** How many they are. */
  readonly needed: number;
  /** Not answered yet, of who asks: nobody else is told their codes. */
  readonly own: readonly LetterMade[];
  readonly others: number;
  /** How many have used their code, and wait to be recognised. */
  readonly claimed: number;
}

/** Letters made at once: each is a page to print, and an entry of the log. */
export const MOST_LETTERS = 100;
/** Persons looked at between two steps. */
const STEP = 500;

/** `key`: the service's, from which codes are made. */
export function* lettersIn(
  { member, relinking }: CommunityTables,
  by: string,
  now: Instant,
  key: Uint8Array,
): Generator<undefined, Letters> {
  const [without, own]: [string[], LetterMade[]] = [[], []];
  let [waiting, needed, others, claimed] = [0, 0, 0, 0];
  for (const { key: person, endsAt } of member.scan({ status: 'member', onPaper: true })) {
    // They have died or moved away, and are being struck off.
    if (endsAt !== null) continue;
    if (++waiting % STEP === 0) yield;
    const row = relinking.get(person);
    if (!row || row.expiresAt <= now) {
      needed += 1;
      if (without.length < MOST_LETTERS) without.push(person);
    } else if ((row.claimedBy as readonly string[]).length > 0) claimed += 1;
    else if (row.movedBy === by && row.letter !== null)
      own.push({ person, code: letterCode(key, row.letter), madeAt: row.movedAt, until: row.expiresAt });
    else others += 1;
  }
  return { waiting, without, needed, own, others, claimed };
}
