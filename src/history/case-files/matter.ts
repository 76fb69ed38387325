// What a case file is about, and what the service states beside the entries. docs/formats.md has the stored form.
import type { Quantity, Recorded } from '#kernel';
import type { WholeLog } from '#runtime';

export const FILE_KINDS = ['vote', 'lot', 'handover', 'refusal', 'case'] as const;
export type FileKind = (typeof FILE_KINDS)[number];

export interface Subject {
  readonly kind: FileKind;
  /** Of the proposal, lot, transfer, refused attempt or case. */
  readonly id: string;
  /** Of a handover: its lot. */
  readonly lot?: string;
}

export interface Holding {
  readonly quantity: Quantity;
  readonly owner: string;
  readonly custodian: string;
}

export interface Stated {
  /** `member`: the file has every entry that members need to work out the outcome. `limited`: it was made for somebody else. */
  readonly view: 'member' | 'limited';
  /** By the position of a certificate: how many votes each delegate carried. Delegations themselves are private. */
  readonly loads?: Readonly<Record<string, readonly (readonly [delegate: string, votes: number])[]>>;
  /** How a lot stands. Absent if the file shows only part of its history. */
  readonly holding?: Holding;
  /** The amount on offer in a handover. An offer's entry does not say; only the lot's history does. */
  readonly offered?: Quantity;
}

/** What a kind of subject has to work with when its entries are chosen. */
export interface Choosing {
  /** Everything, whoever may see it. Reading it puts nothing into the file. */
  readonly whole: WholeLog;
  readonly view: Stated['view'];
  readonly maySee: (event: Recorded) => boolean;
  /** Adds the entries that `work` reads. It gets only those that the reader may see and that `concerns` keeps. */
  readonly support: (work: (log: WholeLog) => unknown, concerns: (event: Recorded) => boolean) => void;
}

export interface Chosen {
  /** The entries that tell what happened, including those that the reader may not see. */
  readonly story: readonly Recorded[];
  readonly stated?: Omit<Stated, 'view'>;
}
