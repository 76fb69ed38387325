// The tables of the siphoning view. Totals are kept as events arrive, so reading them costs the same in any log.
import type { Instant, Quantity } from '#kernel';
import { facts, temporal } from '#runtime';

export const ENTRY_KINDS = ['request', 'refusal', 'handover'] as const;

/** One thing that an outside party did or got. */
export interface Entry {
  readonly kind: (typeof ENTRY_KINDS)[number];
  /** Of the request, the refused request or the transfer. */
  readonly id: string;
  readonly party: string;
  readonly quantity: Quantity;
  readonly position: number;
  readonly at: Instant;
}

/** How often each protocol, by its code, and each barrier, by its id, refused something. */
export type RuleCounts = Readonly<Record<string, number>>;

/** Amounts, by the id of the outsider that handed them over. */
export type FromOutsiders = Readonly<Record<string, readonly Quantity[]>>;

export const tallyKey = (party: string, material: string): string => `${party}/${material}`;

/** The key of the only row in `stopped`. */
export const ALL = 'all';

export const siphoningTables = {
  /** By party. `activeAt` is null until it asks for or gets something, or is reported. */
  outsider: temporal({ refused: 'integer', reports: 'integer', activeAt: 'instant?' }),
  /** The community and its facilities. Any other holder that is not an outsider is a person. */
  ours: temporal({}),
  /** Handovers do not repeat the amount, so the view follows every lot's. */
  lot: temporal({ amount: 'text', unit: 'text' }),
  /** By `tallyKey`. `asked` includes what was refused; `received` has one quantity for each dimension. */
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
      /** Log positions. */
      firstRefused: 'integer?',
      lastAsked: 'integer?',
      /** An `Entry`. */
      lastRefusal: 'json?',
    },
    [['party']],
  ),
  /** By material: every party that it was ever refused to. */
  refusedTo: temporal({ parties: 'json' }),
  /** Requests and refusals. */
  asking: facts({ kind: 'text', id: 'text', party: 'text', material: 'text', quantity: 'json', at: 'instant' }, [
    ['party', 'material', 'kind'],
  ]),
  /** By transfer: what an outsider accepted. */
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
   * A member handed a material to `receiver` soon after it was refused to `party`. Every such pair is kept, because two
   * parties may be declared affiliates only later.
   */
  followed: facts(
    { party: 'text', receiver: 'text', material: 'text', refusal: 'json', transfer: 'text', member: 'text' },
    [['party', 'receiver', 'material']],
  ),
  /** How many of the community's own offers were stopped so far. */
  stopped: temporal({ offers: 'integer' }),
  /** By report. The statement is sealed. */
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
