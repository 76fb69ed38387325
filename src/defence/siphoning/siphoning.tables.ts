// The tables of the siphoning view. It keeps running totals, so reads do not slow down as the log grows.
import type { Instant, Quantity } from '#kernel';
import { facts, temporal } from '#runtime';

export const ENTRY_KINDS = ['request', 'refusal', 'handover'] as const;

/** One request, refusal or handover involving an outside party. */
export interface Entry {
  readonly kind: (typeof ENTRY_KINDS)[number];
  /** The id of the request, the refused request or the transfer. */
  readonly id: string;
  readonly party: string;
  readonly quantity: Quantity;
  readonly position: number;
  readonly at: Instant;
}

/** The number of refusals, by protocol code or barrier id. */
export type RuleCounts = Readonly<Record<string, number>>;

/** Amounts, by the id of the outsider that handed them over. */
export type FromOutsiders = Readonly<Record<string, readonly Quantity[]>>;

export const tallyKey = (party: string, material: string): string => `${party}/${material}`;

/** The key of the only row in `stopped`. */
export const TOTAL_ROW = 'all';

export const siphoningTables = {
  /** Keyed by party id. `activeAt` is null until the party requests or receives something, or is reported. */
  outsider: temporal({ refused: 'integer', reports: 'integer', activeAt: 'instant?' }),
  /** The ids of the community and its facilities. A holder that is in neither `ours` nor `outsider` is a person. */
  ours: temporal({}),
  /** Each lot's current amount. It is tracked here because handover events do not carry the amount. */
  lot: temporal({ amount: 'text', unit: 'text' }),
  /**
   * Totals per party and material, keyed by `tallyKey`. `asked` includes refused requests. `received` has one quantity
   * each for mass, volume and pieces.
   */
  tally: temporal(
    {
      party: 'text',
      material: 'text',
      asked: 'integer',
      refused: 'integer',
      rules: 'json',
      received: 'json',
      /** `FromOutsiders`: the part of `received` that other outsiders handed over. */
      fromOutsiders: 'json',
      /** The log positions of the first refusal and the latest request. */
      firstRefused: 'integer?',
      lastAsked: 'integer?',
      /** An `Entry`. */
      lastRefusal: 'json?',
    },
    [['party']],
  ),
  /** For each material, every party that it has ever been refused to. */
  refusedTo: temporal({ parties: 'json' }),
  /** Requests and refusals. */
  asking: facts({ kind: 'text', id: 'text', party: 'text', material: 'text', quantity: 'json', at: 'instant' }, [
    ['party', 'material', 'kind'],
  ]),
  /** Handovers accepted by outside parties, keyed by transfer id. */
  handover: temporal(
    {
      party: 'text',
      from: 'text',
      material: 'text',
      quantity: 'json',
      position: 'integer',
      at: 'instant',
      turnedAway: 'json?',
    },
    [['party']],
  ),
  /**
   * Each row says that a member handed a material to `receiver` soon after it was refused to `party`. All such pairs
   * are kept, because the two may be declared affiliates later.
   */
  followed: facts(
    { party: 'text', receiver: 'text', material: 'text', refusal: 'json', transfer: 'text', member: 'text' },
    [['party', 'receiver', 'material']],
  ),
  /** A running count of the community's own offers that were denied. */
  stopped: temporal({ offers: 'integer' }),
  /** Members' reports of attempts, keyed by report id. The statement is encrypted. */
  report: temporal(
    {
      reporter: 'text',
      channel: 'text',
      party: 'text?',
      material: 'text?',
      statement: 'text',
      occurredAt: 'instant',
      reportedAt: 'instant',
    },
    [['party']],
  ),
};
