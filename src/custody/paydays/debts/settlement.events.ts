// The events of a debt's settlement. It moves no money by itself: the next payday takes it into account.
import { describeEvents, type Event } from '#kernel';
import type { Encrypted } from '#runtime';
import { PAYDAYS, type Debt } from '../payday.events.ts';

export const SETTLEMENT_WAYS = ['paid-back', 'let-go', 'set-against'] as const;
export type SettlementWay = (typeof SETTLEMENT_WAYS)[number];

export const settlementStream = (settlement: string): string => `debt-settlement-${settlement}`;

export interface DebtSettlement extends Debt {
  readonly settlement: string;
  /** The member paid it back, the community lets it go, or it is set against other pay. */
  readonly way: SettlementWay;
  /** Only for `set-against`: whose pay bears it, and with how much. */
  readonly against?: Debt;
}

/** A keeper or steward entered how a member's debt, or a part of it, is settled. */
type DebtSettlementEntered = Event<'DebtSettlementEntered', DebtSettlement & { readonly reason: Encrypted }>;

/** The settlement counts on the next payday. If there is no second person, it is confirmed as it is entered. */
type DebtSettlementConfirmed = Event<'DebtSettlementConfirmed', { readonly settlement: string }>;

/** The settlement was withdrawn or declined before a payday took it into account. */
type DebtSettlementWithdrawn = Event<'DebtSettlementWithdrawn', { readonly settlement: string }>;

export type SettlementEvent = DebtSettlementEntered | DebtSettlementConfirmed | DebtSettlementWithdrawn;

const touches = (): string[] => [PAYDAYS];

export const settlementEvents = describeEvents<SettlementEvent>({
  DebtSettlementEntered: { wire: 'custody.debt-settlement-entered.v1', visibility: 'community', touches },
  DebtSettlementConfirmed: { wire: 'custody.debt-settlement-confirmed.v1', visibility: 'community', touches },
  DebtSettlementWithdrawn: { wire: 'custody.debt-settlement-withdrawn.v1', visibility: 'community', touches },
});
