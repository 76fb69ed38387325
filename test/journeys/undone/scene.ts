// A scene takes one kind of thing through its endings. After each, it says what may no longer be told.
import type { Townsperson } from '../../support/person.ts';
import type { TestTown } from '../../support/town.ts';

/** A read key has no id. */
export type Reader = Pick<Townsperson, 'token'> & { readonly id?: string };

/** The kinds of reader, by name. A visitor is always added. */
export type Readers = Readonly<Record<string, Reader>>;

export interface Undone {
  /** Matches the version that was undone: in a page's or an email's text, in JSON, or in a row of cells joined by ` | `. */
  readonly told: RegExp;
  /** Addresses that are a history of this thing, besides the record, the feed and earlier moments. */
  readonly histories?: RegExp;
  /** The readers who may still read it. */
  readonly readBy?: readonly string[];
}

export interface Truth {
  readonly undone: readonly Undone[];
  /** Words to search for. No link leads to a search. */
  readonly searches?: readonly string[];
  /** What is true now, and where it must be told: the address, `/route (API)` or `email`. This shows that the search got there. */
  readonly standing: readonly (readonly [where: RegExp, told: RegExp])[];
}

export interface Stage {
  /** Opens the scene's town with the arguments for the mail server, and closes it afterwards. */
  open<Town extends TestTown>(build: (argv: string[]) => Promise<Town>): Promise<Town>;
  /** Gives each reader an email address. Call it before the first thing happens. */
  admit(readers: Readers): Promise<void>;
  /** Forgets the emails so far, which were true when they were sent. */
  forgetEmails(): Promise<void>;
  /** Reads everything as every reader. That takes a while, so let one call cover many things. */
  expectTruth(truth: Truth): Promise<void>;
}

export type Scene = (stage: Stage) => Promise<void>;
