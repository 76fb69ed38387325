// The events of polling stations and their batches of papers.
import { describeEvents, type Event } from '#kernel';
import { proposalReaders } from '#community';

export const pollingStream = (proposal: string): string => `polling-${proposal}`;

/** The number of papers with one choice. `choice` is written as on a ballot. */
export interface PaperCount {
  readonly choice: string;
  readonly papers: number;
}

/** The officers' count of one batch of papers. */
export interface Batch {
  readonly station: string;
  /** The batch's code, unique within the station. */
  readonly batch: string;
  readonly counted: readonly PaperCount[];
  /** The number of spoiled papers. */
  readonly invalid: number;
  /** Surplus papers beyond the number of marked voters. They are removed at random, unread, and not counted. */
  readonly drawn: number;
  /** SHA-256 of the scanned papers, which are filed as evidence. */
  readonly scan: string;
  /**
   * Set if the batch is a show of hands at a meeting. `arrivals` identifies each attendee by the log position of their
   * arrival, so that the public sees no names.
   */
  readonly hands?: { readonly session: string; readonly arrivals: readonly number[] };
}

export interface OfVote {
  readonly proposal: string;
  readonly round: number;
}

export interface StationStaff {
  readonly station: string;
  readonly name: string;
  readonly officers: readonly string[];
}

export type PollingEvent =
  /** One steward's nomination. It has no effect until a second steward agrees. */
  | Event<'StationProposed', OfVote & StationStaff & { readonly steward: string }>
  /** A second steward named the same officers. Also recorded when a station's officers change. */
  | Event<'StationOpened', OfVote & StationStaff>
  /** One officer's count. It is hidden from the others, so that they cannot copy it. */
  | Event<'BatchEntered', OfVote & Batch & { readonly officer: string }>
  /**
   * A second officer entered the same figures. `secret` marks a secret vote, where a small batch could reveal how
   * people voted.
   */
  | Event<'BatchAgreed', OfVote & Batch & Agreement>
  /** One officer's correction to an agreed batch. */
  | Event<'CorrectionEntered', OfVote & Batch & { readonly officer: string; readonly reason: string }>
  /**
   * A second officer entered the same correction, which replaces the earlier figures. `reasons` is in the order of
   * `officers`.
   */
  | Event<'BatchCorrected', OfVote & Batch & Agreement & { readonly reasons: readonly [string, string] }>;

export interface Agreement {
  readonly officers: readonly [string, string];
  readonly secret?: true;
}

/** In a secret vote, only the two officers who counted a batch may see its figures. */
const audienceOf = (batch: Agreement & OfVote) =>
  batch.secret ? batch.officers.map((person) => ({ person })) : proposalReaders(batch);

export const pollingEvents = describeEvents<PollingEvent>({
  StationProposed: { wire: 'governance.station-proposed.v1', visibility: 'community' },
  StationOpened: { wire: 'governance.station-opened.v1', visibility: proposalReaders },
  BatchEntered: { wire: 'governance.batch-entered.v1', visibility: ({ officer }) => [{ person: officer }] },
  BatchAgreed: { wire: 'governance.batch-agreed.v1', visibility: audienceOf },
  CorrectionEntered: { wire: 'governance.correction-entered.v1', visibility: ({ officer }) => [{ person: officer }] },
  BatchCorrected: { wire: 'governance.batch-corrected.v1', visibility: audienceOf },
});
