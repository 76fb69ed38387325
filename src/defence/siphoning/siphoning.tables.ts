// The tables of the siphoning view. It keeps running totals, so reads do not slow down as the log grows.
import type { Instant, Quantity, Unit } from '#kernel';
import { facts, json, nullable, oneOf, temporal } from '#runtime';
import { dayCountTables } from '../day-counts/index.ts';
import type { Channel } from './report.ts';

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

export const tallyKey = (party: string, material: string): string => `${party}/${material}`;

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
  lot: temporal({ amount: 'text', unit: oneOf<Unit>() }),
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
      rules: json<RuleCounts>(),
      received: json<readonly Quantity[]>(),
      /** The part of `received` that other outside parties handed over, by giver. */
      fromOutsiders: json<Readonly<Record<string, readonly Quantity[]>>>(),
      /** The log position of the first refusal. `lastAsked` is the position of the latest request. */
      firstRefused: 'integer?',
      lastAsked: 'integer?',
      lastRefusal: nullable(json<Entry>()),
    },
    [['party']],
  ),
  /** Keyed by a refusal's id: the one before it, of the same party and material. */
  earlier: temporal({ refusal: json<Entry>() }),
  /** The parties that have ever been refused a material, keyed by the material's code. */
  refusedTo: temporal({ parties: json<readonly string[]>() }),
  /** Every request by an outside party, whether or not it was refused. */
  asking: facts(
    {
      kind: oneOf<Entry['kind']>(),
      id: 'text',
      party: 'text',
      material: 'text',
      quantity: json<Quantity>(),
      at: 'instant',
    },
    [['party', 'material', 'kind']],
  ),
  /** Handovers accepted by outside parties, keyed by transfer id. */
  handover: temporal(
    {
      party: 'text',
      from: 'text',
      material: 'text',
      quantity: json<Quantity>(),
      position: 'integer',
      at: 'instant',
      turnedAway: nullable(json<Quantity>()),
    },
    [['party']],
  ),
  /**
   * Handovers that followed a refusal: `party` was refused a material, and soon afterwards a member handed that
   * material to `receiver`.
   * Unrelated parties are recorded too, because they may be declared affiliates later.
   */
  followed: facts(
    { party: 'text', receiver: 'text', material: 'text', refusal: json<Entry>(), transfer: 'text', member: 'text' },
    [['party', 'receiver', 'material']],
  ),
  /** Members' reports of attempts, keyed by report id. The statement is encrypted. */
  report: temporal(
    {
      reporter: 'text',
      channel: oneOf<Channel>(),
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
