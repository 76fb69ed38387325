// The tables of the siphoning view. It keeps running totals, so reads do not slow down as the log grows.
import type { Instant, Quantity } from '#kernel';
import { facts, temporal } from '#runtime';
import { dayCountTables } from '../day-counts/index.ts';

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

/** The key of the only row in the `stopped` table. */
export const TOTAL_ROW = 'all';

export const siphoningTables = {
  /**
   * One row for each outside party, keyed by party id. `activeAt` is null until the party requests or receives
   * something, or a member reports it.
   */
  outsider: temporal({ refused: 'integer', reports: 'integer', activeAt: 'instant?' }),
  /**
   * The ids of the community and its facilities. An id that is in neither this table nor `outsider` belongs to a
   * person.
   */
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
      /** The part of `received` that other outside parties handed over, by giver. Its type is `FromOutsiders`. */
      fromOutsiders: 'json',
      /** The log position of the first refusal. `lastAsked` is the position of the latest request. */
      firstRefused: 'integer?',
      lastAsked: 'integer?',
      /** The latest refusal, as an `Entry`. */
      lastRefusal: 'json?',
    },
    [['party']],
  ),
  /** The parties that have ever been refused a material, keyed by the material's code. */
  refusedTo: temporal({ parties: 'json' }),
  /** Every request by an outside party, whether or not it was refused. */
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
   * Handovers that followed a refusal: `party` was refused a material, and soon afterwards a member handed that
   * material to `receiver`.
   * Unrelated parties are recorded too, because they may be declared affiliates later.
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
  ...dayCountTables,
};
