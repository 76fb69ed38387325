// The ballots of one vote, held in memory for counting.
import { createHash } from 'node:crypto';
import type { Choices } from '../voting/election.ts';
import type { CertifiedVote } from '../proposal-state/proposal.ts';

/** The choice stored for a spoiled ballot. */
export const SPOILED = '';

/** Interns choices, so that each distinct text is stored once and referred to by number. */
class ChoiceTable {
  private readonly numbers = new Map<string, number>();
  private readonly texts: string[] = [];

  intern(choice: string): number {
    const known = this.numbers.get(choice);
    if (known !== undefined) return known;
    this.numbers.set(choice, this.texts.length);
    return this.texts.push(choice) - 1;
  }

  textOf(number: number): string {
    return this.texts[number] as string;
  }
}

/** Marks a voter whose ballot was withdrawn. */
const NONE = -1;

/**
 * A vote's ballots, stored in parallel arrays rather than as objects. A million ballots take a few hundred megabytes.
 */
export class Ballots {
  private readonly spoken = new ChoiceTable();
  /**
   * The voter of each ballot, in the order cast. `said` and `at` hold each ballot's choice and log position at the same
   * index.
   */
  private readonly voters: string[] = [];
  private readonly said: number[] = [];
  private readonly at: number[] = [];
  /** For voters who replaced or withdrew a ballot: the row that counts, or `NONE`. Few do, so the map stays small. */
  private readonly changed = new Map<string, number>();
  private readonly late: number[] = [];
  /** Maps each person who voted on paper to their polling station. */
  readonly marks = new Map<string, string>();
  /** The voters whose ballots were entered by stewards. */
  readonly entered = new Set<string>();
  /** The log position up to which ballots have been read. */
  asOf = 0;

  /** Adds a ballot. `first` means that this voter has no earlier ballot to replace. */
  put(
    voter: string,
    choice: string,
    position: number,
    { late, first }: { readonly late: boolean; readonly first: boolean },
  ): void {
    const row = this.voters.push(voter) - 1;
    this.said.push(this.spoken.intern(choice));
    this.at.push(position);
    if (!first) this.changed.set(voter, row);
    if (late) this.late.push(row);
  }

  remove(voter: string): void {
    this.changed.set(voter, NONE);
    this.entered.delete(voter);
  }

  /** The log positions of ballots timestamped at or after the closing time. */
  get stampedLater(): number[] {
    return this.late.flatMap((row) => (this.isCounted(row) ? [this.at[row] as number] : []));
  }

  /** Replaces the stored choice of each ballot that counts with the result of `reveal`. */
  revealChoices(reveal: (choice: string, voter: string) => string): void {
    for (let row = 0; row < this.said.length; row += 1) {
      if (this.isCounted(row))
        this.said[row] = this.spoken.intern(
          reveal(this.spoken.textOf(this.said[row] as number), this.voters[row] as string),
        );
    }
  }

  /** The number of ballots that count. */
  get size(): number {
    return this.said.reduce((many, _, row) => many + (this.isCounted(row) ? 1 : 0), 0);
  }

  /** Everyone who has voted, online or on paper. */
  voted(): Set<string> {
    return new Set([...this.voters.filter((_, row) => this.isCounted(row)), ...this.marks.keys()]);
  }

  /**
   * How many votes each choice received. A ballot counts once for its voter, and once more for each vote delegated to
   * them.
   */
  *choices(carried: ReadonlyMap<string, number> = new Map()): Choices {
    const times: number[] = [];
    for (let row = 0; row < this.said.length; row += 1) {
      if (!this.isCounted(row)) continue;
      const number = this.said[row] as number;
      const more = carried.size === 0 ? 0 : (carried.get(this.voters[row] as string) ?? 0);
      times[number] = (times[number] ?? 0) + 1 + more;
    }
    for (const [number, count] of times.entries()) if (count) yield [this.spoken.textOf(number), count];
  }

  /** The number of spoiled ballots, including the delegated votes that they carry. */
  countSpoiled(carried?: ReadonlyMap<string, number>): number {
    for (const [choice, count] of this.choices(carried)) if (choice === SPOILED) return count;
    return 0;
  }

  /**
   * The SHA-256 of one line per ballot: voter, stored choice and position, separated by spaces and ending in a line
   * feed.
   */
  hash(): string {
    const hash = createHash('sha256');
    let lines = '';
    // Sort by log position, because upheld provisional ballots are appended after all the others.
    for (const row of [...this.at.keys()].toSorted((a, b) => (this.at[a] as number) - (this.at[b] as number))) {
      if (!this.isCounted(row)) continue;
      lines += `${this.voters[row]} ${this.spoken.textOf(this.said[row] as number)} ${this.at[row]}\n`;
      if (lines.length < 65_536) continue;
      hash.update(lines);
      lines = '';
    }
    return hash.update(lines).digest('hex');
  }

  private isCounted(row: number): boolean {
    return this.changed.size === 0 || (this.changed.get(this.voters[row] as string) ?? row) === row;
  }
}

/** The details of a vote that are needed to count its ballots. */
export type VoteToCount = Pick<CertifiedVote, 'round' | 'frozen' | 'election'> & {
  /** The log position at which the canvass ended, once it has. */
  readonly canvassedAt?: number | undefined;
};
