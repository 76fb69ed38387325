// The events of polling stations and their batches of papers.
import { describeEvents, type Event } from '#kernel';

export const pollingStream = (proposal: string): string => `polling-${proposal}`;

/** So many papers say so; `choice` as on a ballot. */
export interface PapersSaying {
  readonly choice: string;
  readonly papers: number;
}

/** What two officers find in a batch of papers. */
export interface Batch {
  readonly station: string;
  /** Its code, unique at the station. */
  readonly batch: string;
  readonly counted: readonly PapersSaying[];
  /** Papers that say nothing that can be counted. */
  readonly invalid: number;
  /** Papers beyond the number of marks: drawn by lot, unread, and not counted. */
  readonly drawn: number;
  /** SHA-256 of the scanned papers, which are filed as evidence. */
  readonly scan: string;
  /** Of a show of hands. `arrivals`: the log positions at which those present came, which name nobody to the public. */
  readonly hands?: { readonly session: string; readonly arrivals: readonly number[] };
}

export interface OfVote {
  readonly proposal: string;
  readonly round: number;
}

export interface Named {
  readonly station: string;
  readonly name: string;
  readonly officers: readonly string[];
}

export type PollingEvent =
  /** By one steward: nothing has changed yet. */
  | Event<'StationProposed', OfVote & Named & { readonly steward: string }>
  /** By a second one, who names the same. Or its officers are others now. */
  | Event<'StationOpened', OfVote & Named>
  /** By one officer; for nobody else to copy. */
  | Event<'BatchEntered', OfVote & Batch & { readonly officer: string }>
  /** By a second one, with the same figures. `secret`: the vote is, and a few papers would tell who has voted what. */
  | Event<'BatchAgreed', OfVote & Batch & Agreement>
  /** By one officer, of a batch that two have agreed on. */
  | Event<'CorrectionEntered', OfVote & Batch & { readonly officer: string; readonly reason: string }>
  /** By a second one, with the same figures: they take the place of those before. `reasons`: in the order of the officers. */
  | Event<'BatchCorrected', OfVote & Batch & Agreement & { readonly reasons: readonly [string, string] }>;

export interface Agreement {
  readonly officers: readonly [string, string];
  readonly secret?: true;
}

/** What few papers say is for those alone who have counted them, where the vote is secret. */
const audienceOf = ({ officers, secret }: Agreement) =>
  secret ? officers.map((person) => ({ person })) : (['public'] as const);

export const pollingEvents = describeEvents<PollingEvent>({
  StationProposed: { wire: 'governance.station-proposed.v1', visibility: 'community' },
  StationOpened: { wire: 'governance.station-opened.v1', visibility: 'public' },
  BatchEntered: { wire: 'governance.batch-entered.v1', visibility: ({ officer }) => [{ person: officer }] },
  BatchAgreed: { wire: 'governance.batch-agreed.v1', visibility: audienceOf },
  CorrectionEntered: { wire: 'governance.correction-entered.v1', visibility: ({ officer }) => [{ person: officer }] },
  BatchCorrected: { wire: 'governance.batch-corrected.v1', visibility: audienceOf },
});
