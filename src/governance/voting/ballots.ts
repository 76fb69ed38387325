// The ballots of one vote, held in memory for counting.
import { createHash } from 'node:crypto';
import type { Choices } from './election.ts';
import type { CertifiedVote } from '../proposals/proposal.ts';

/** What a ballot says that says nothing. */
export const SPOILED = '';

/** Choices of a vote by number: texts that are alike are kept once. */
class ChoiceTable {
  private readonly numbers = new Map<string, number>();
  private readonly texts: string[] = [];

  numberOf(choice: string): number {
    const known = this.numbers.get(choice);
    if (known !== undefined) return known;
    this.numbers.set(choice, this.texts.length);
    return this.texts.push(choice) - 1;
  }

  textOf(number: number): string {
    return this.texts[number] as string;
  }
}

/** No row. */
const NONE = -1;

/** Ballots on record. Small numbers in rows, and no object for each: a million take some hundred megabytes. */
export class Ballots {
  private readonly spoken = new ChoiceTable();
  /** A row for each that was cast, in order: whose it is, what it says, its position. */
  private readonly voters: string[] = [];
  private readonly said: number[] = [];
  private readonly at: number[] = [];
  /** Of who did more than to cast one: the row that counts, or none. Of a million few do, and nobody else is looked up. */
  private readonly changed = new Map<string, number>();
  private readonly late: number[] = [];
  /** Who has voted on paper, and at which polling station. */
  readonly marks = new Map<string, string>();
  /** Position up to which they are taken from the log. */
  asOf = 0;

  /** `first`: nothing came before it from this voter. */
  put(
    voter: string,
    choice: string,
    position: number,
    { late, first }: { readonly late: boolean; readonly first: boolean },
  ): void {
    const row = this.voters.push(voter) - 1;
    this.said.push(this.spoken.numberOf(choice));
    this.at.push(position);
    if (!first) this.changed.set(voter, row);
    if (late) this.late.push(row);
  }

  remove(voter: string): void {
    this.changed.set(voter, NONE);
  }

  /** Positions of ballots that the log stamped at or after the closing time. */
  get stampedLater(): number[] {
    return this.late.flatMap((row) => (this.counts(row) ? [this.at[row] as number] : []));
  }

  /** Puts what each ballot says in the place of what is on record. */
  read(reveal: (choice: string, voter: string) => string): void {
    for (let row = 0; row < this.said.length; row += 1) {
      if (this.counts(row))
        this.said[row] = this.spoken.numberOf(
          reveal(this.spoken.textOf(this.said[row] as number), this.voters[row] as string),
        );
    }
  }

  /** How many there are. */
  get size(): number {
    return this.said.reduce((many, _, row) => many + (this.counts(row) ? 1 : 0), 0);
  }

  /** Who has one, on paper or not. */
  voted(): Set<string> {
    return new Set([...this.voters.filter((_, row) => this.counts(row)), ...this.marks.keys()]);
  }

  /** How often each choice was made; a ballot counts once, and once more for each vote that it carries. */
  *choices(carried: ReadonlyMap<string, number> = new Map()): Choices {
    const times: number[] = [];
    for (let row = 0; row < this.said.length; row += 1) {
      if (!this.counts(row)) continue;
      const number = this.said[row] as number;
      const more = carried.size === 0 ? 0 : (carried.get(this.voters[row] as string) ?? 0);
      times[number] = (times[number] ?? 0) + 1 + more;
    }
    for (const [number, count] of times.entries()) if (count) yield [this.spoken.textOf(number), count];
  }

  /** Ballots that say nothing, with what they carry. */
  spoiled(carried?: ReadonlyMap<string, number>): number {
    for (const [choice, count] of this.choices(carried)) if (choice === SPOILED) return count;
    return 0;
  }

  /** SHA-256 over a line for each ballot: voter, choice as it is on record, and position, parted by spaces, ended by a line feed. */
  hash(): string {
    const hash = createHash('sha256');
    let lines = '';
    // Provisional ballots were put last, also those that were upheld before others were cast.
    for (const row of [...this.at.keys()].toSorted((a, b) => (this.at[a] as number) - (this.at[b] as number))) {
      if (!this.counts(row)) continue;
      lines += `${this.voters[row]} ${this.spoken.textOf(this.said[row] as number)} ${this.at[row]}\n`;
      if (lines.length < 65_536) continue;
      hash.update(lines);
      lines = '';
    }
    return hash.update(lines).digest('hex');
  }

  private counts(row: number): boolean {
    return this.changed.size === 0 || (this.changed.get(this.voters[row] as string) ?? row) === row;
  }
}

/** A vote, as far as its ballots have to do with it. */
export type Cast = Pick<CertifiedVote, 'round' | 'frozen' | 'election'> & {
  /** Up to where papers count, once they are counted. */
  readonly canvassedAt?: number | undefined;
};
