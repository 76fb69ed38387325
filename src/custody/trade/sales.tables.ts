// The tables of the view of sales.
import type { Quantity, Unit } from '#kernel';
import { json, nullable, oneOf, temporal, type RowsOf } from '#runtime';
import type { TransferState } from '../material-custody/transfer.rows.ts';
import type { ForbiddingRule } from '../lot-state/sold-lot.events.ts';
import type { Money } from './money.ts';
import type { Price } from './price.ts';
import type { LineChange } from './sale.events.ts';
import { returnTables } from '../ledger/returns.rows.ts';

export const SALE_KINDS = ['outside', 'member', 'other'] as const;

export interface LastPrice {
  readonly price: Price;
  readonly day: string;
  readonly sale: string;
}

export const salesTables = {
  /** Keyed by transfer. */
  line: temporal(
    {
      sale: 'text',
      lot: 'text',
      material: 'text',
      from: 'text',
      owner: 'text',
      to: 'text',
      kind: oneOf<(typeof SALE_KINDS)[number]>(),
      state: oneOf<TransferState>(),
      sentOn: 'text',
      day: 'text',
      enteredOn: 'text',
      broke: json<readonly ForbiddingRule[]>(),
      unit: oneOf<Unit>(),
      sent: 'text',
      arrived: 'text?',
      /** Whether `arrived` was stated, and so stays if the intake is corrected. */
      isWeighed: 'boolean',
      buyersWeight: 'text?',
      /** Whether a keeper entered the acceptance for the buyer. */
      isEntered: 'boolean',
      refused: 'text',
      returned: 'text',
      price: nullable(json<Price>()),
      isPrivate: 'boolean',
      /** The log position of the offer. The delivery note has the names of that moment. */
      offeredAt: 'integer',
      sentAt: 'instant',
      /** The log position from which it was both accepted and had a price in money. It decides the line's payday. */
      pricedAt: 'integer?',
      /** Set once the line counts among our sales. */
      month: 'text?',
      /** The dashboard reads only these lines. */
      isPricedOrWeighed: 'boolean',
    },
    [['sale'], ['month'], ['month', 'isPricedOrWeighed']],
    { tracksChanges: true },
  ),
  /** How much of a line had come back when its price was last set, if any had. Keyed by transfer. */
  repriced: temporal({ returned: 'text' }),
  /** The sales that were made with `Sell`, and so are answered as a whole. */
  whole: temporal({}),
  /** The months that have sales. */
  month: temporal({}),
  /** The correction that waits for a second person, keyed by sale. */
  waiting: temporal({
    correction: 'text',
    proposedBy: 'text',
    lines: json<readonly LineChange[]>(),
    cancellation: nullable(json<{ readonly reason: string }>()),
  }),
  /** The last correction that was declined, until another is proposed. Keyed by sale. */
  declined: temporal({ at: 'instant', by: 'text', proposedBy: 'text', isCancellation: 'boolean' }),
  /** Keyed by sale. */
  cancellation: temporal({ at: 'instant', proposedBy: 'text', confirmedBy: 'text', reason: 'text' }),
  /** The sales whose price was changed or that were cancelled, for their buyers' Today. Keyed by sale. */
  notice: temporal({ to: 'text', at: 'instant' }, [['to']]),
  /** A later change of a line's amounts or, if `arrived` is null, of its price. */
  change: temporal(
    {
      transfer: 'text',
      at: 'instant',
      proposedBy: 'text',
      confirmedBy: 'text',
      was: nullable(json<Quantity>()),
      arrived: nullable(json<Quantity>()),
      /** Set, like `sent`, if the change follows from the correction of an earlier entry, such as the intake. */
      formerSent: nullable(json<Quantity>()),
      sent: nullable(json<Quantity>()),
      formerPrice: nullable(json<Price>()),
      price: nullable(json<Price>()),
      formerValue: nullable(json<Money>()),
      value: nullable(json<Money>()),
    },
    [['transfer']],
  ),
  /** Who proposed each correction of an entry, keyed by the command that carried it out. Its bookings do not say. */
  proposer: temporal({ person: 'text' }),
  /** How much less buyers' scales showed than each seller sent, by `accountKey`. */
  shortfall: temporal({ amount: 'text', unit: oneOf<Unit>() }),
  /** The last price for a unit of each material, by `lastPriceKey`. `earlier` returns if its sale is cancelled. */
  lastPrice: temporal({ price: json<Price>(), day: 'text', sale: 'text', earlier: nullable(json<LastPrice>()) }),
  /** One row. `currency` is that of the last price. */
  settings: temporal({ timeZone: 'text', currency: 'text?' }),
  /** The registered parties and the community. Anybody else is a member. */
  party: temporal({}),
  /** The parties that were entered twice, each with the entry under which its sales count. */
  double: temporal({ joinedTo: 'text' }),
  lot: temporal({ amount: 'text', unit: oneOf<Unit>() }),
  /** Corrections name an acceptance or a weighing by its log position. This finds the line that it sold. */
  entry: temporal({ transfer: 'text' }),
  ...returnTables,
};

export type SalesRows = RowsOf<typeof salesTables>;
