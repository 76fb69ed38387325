// Types for a case file's subject, and for the facts that the service states alongside the log entries.
import type { Quantity, Recorded } from '#kernel';
import type { WholeLog } from '#runtime';

export const FILE_KINDS = ['vote', 'lot', 'handover', 'refusal', 'case', 'meeting'] as const;
export type FileKind = (typeof FILE_KINDS)[number];

export interface Subject {
  readonly kind: FileKind;
  /** The id of the proposal, lot, transfer, refused attempt, case or session. */
  readonly id: string;
  /** The lot's id. Set only for a handover. */
  readonly lot?: string;
}

export interface Holding {
  readonly quantity: Quantity;
  readonly owner: string;
  readonly custodian: string;
}

export interface StatedFacts {
  /**
   * Whom the file was made for. A `member` file has every entry that is needed to recompute the outcome. A `limited`
   * file has only what a non-member may see.
   */
  readonly view: 'member' | 'limited';
  /**
   * How many votes each delegate cast on behalf of others, keyed by the log position of the vote's certificate. Only
   * these totals are given, because who delegated to whom is private.
   */
  readonly loads?: Readonly<Record<string, readonly (readonly [delegate: string, votes: number])[]>>;
  /** The lot's current quantity, owner and custodian. Omitted if the file has only part of the lot's history. */
  readonly holding?: Holding;
  /**
   * The amount offered in a handover. It is not in the offer's event, and can only be derived from the lot's history.
   */
  readonly offered?: Quantity;
  /** The same for each disputed handover in a lot's file, by the id of its transfer. */
  readonly offers?: Readonly<Record<string, Quantity>>;
  /** The entries that have something internal or withdrawn, without that and under their wire names. So they cannot be proven. */
  readonly cut?: readonly Recorded[];
  /** How many members the community had when a meeting began. */
  readonly members?: number;
  /** For a council's meeting, the ids of those who sat on it then. */
  readonly councillors?: readonly string[];
  /** The ids of that meeting's records that had lapsed. The cause may lie outside the file. */
  readonly lapsed?: readonly string[];
}

/** The context passed to each function that selects a case file's entries. */
export interface SelectionContext {
  /** The full log, regardless of the reader's rights. Reading from it adds nothing to the file. */
  readonly whole: WholeLog;
  readonly view: StatedFacts['view'];
  readonly maySee: (event: Recorded) => boolean;
  /**
   * Adds to the file the entries that a computation needs. It runs `work` on a filtered log, and includes every entry
   * that `work` reads. That log has only the entries that pass `concerns` and that the reader may see.
   */
  readonly support: (work: (log: WholeLog) => unknown, concerns: (event: Recorded) => boolean) => void;
}

export interface ChosenEntries {
  /** The entries that show what happened, including those that the reader may not see. */
  readonly story: readonly Recorded[];
  /** Entries that are only needed to recompute the outcome, if they are known without `SelectionContext.support`. */
  readonly support?: readonly Recorded[];
  readonly stated?: Omit<StatedFacts, 'view'>;
}
