// What a payday stores. Statements are printed from these events alone, so they never change.
import { describeEvents, type Day, type Event, type Unit } from '#kernel';
import type { Money } from '../trade/money.ts';

export const SHARING_METHODS = ['sold', 'value', 'weight', 'equally'] as const;
export type SharingMethod = (typeof SHARING_METHODS)[number];

/** Only the first edition stated one, and guessed it. The feed has promised the property. */
export const CORRECTION_CAUSES = [
  'cancelled',
  'returned',
  'sale-corrected',
  'load-changed',
  'other-entry',
  'not-stated',
] as const;
type CorrectionCause = (typeof CORRECTION_CAUSES)[number];

export const PAST_CHANGE_KINDS = [
  'late-load',
  'load-corrected',
  'load-moved',
  'load-priced',
  'late-sale',
  'sale-accepted',
  'new-price',
  'return',
  'sale-corrected',
  'sale-cancelled',
  'late-loss',
  'late-find',
  'stock-corrected',
  'late-run',
  'run-corrected',
  'run-takes-later-loads',
] as const;
export type PastChangeKind = (typeof PAST_CHANGE_KINDS)[number];

/** It has no events of its own. Every payday and settlement touches it, so that they come one after another. */
export const PAYDAYS = 'paydays';
export const paydayStream = (payday: string): string => `payday-${payday}`;

export interface MaterialPrice {
  readonly material: string;
  /** For a kilogram, in the currency that is shared. */
  readonly amount: string;
}

export interface Costs extends Money {
  /** What the sales that bore these costs had fetched. */
  readonly of: string;
}

export interface PaydayTerms {
  /** The edition of the rules that it was worked out by. Those that 2.0 recorded have none, and are of the first. */
  readonly edition?: number;
  /** It covers what had been entered up to this log position. */
  readonly until: number;
  /** The day on which it was recorded or, for an opening payday, up to which members had been paid. */
  readonly day: Day;
  /** Only an opening payday has this. It covers nothing that happened on a later day, and has no amounts. */
  readonly paidUntil?: Day;
  /** How its new loads are paid: when they are `sold`, or at once by a price list (`value`), by `weight` or `equally`. */
  readonly method: SharingMethod;
  /** The amount that its new loads share, unless they are paid when sold. */
  readonly share?: Money;
  /** The price list. */
  readonly prices?: readonly MaterialPrice[];
  /** One for each currency that has any. */
  readonly costs: readonly Costs[];
  /** The ids of the sales that it leaves for a later payday, because a correction of them waits. */
  readonly postponed?: readonly string[];
}

/** Entries of one kind, made since the last payday, that changed a material's past. They name no member. */
export interface PastChange {
  readonly material: string;
  readonly unit: Unit;
  readonly kind: PastChangeKind;
  /** The days of the loads, sales, losses or runs that were entered late or changed, earliest first. */
  readonly days: readonly Day[];
  /** How many later days are not listed. */
  readonly moreDays?: number;
  /** The materials that runs have made of it since, whose past may have changed with it. */
  readonly products?: readonly string[];
}

/** What settlements of debts add. Those that are 0 are left out. settled = paidBack + letGo + setAgainst − takenForDebt. */
export interface SettledFigures {
  /** Debt that was paid back. */
  readonly paidBack?: string;
  /** Debt that the community lets go. */
  readonly letGo?: string;
  /** Debt that is set against the pay of another entry, or in another currency. */
  readonly setAgainst?: string;
  /** What is taken off for the debt of another entry, or in another currency. */
  readonly takenForDebt?: string;
}

/** What a settlement counts for. That is less than was entered if the debt or the other pay has shrunk since. */
export interface SettledDebt {
  readonly settlement: string;
  /** What the debtor is credited, in the debt's currency. */
  readonly amount: string;
  /** What is taken off the pay that the debt is set against, in that pay's currency. */
  readonly taken?: string;
}

/** One currency's sums. income − costs − forCommunity + shared − carried + settled = paid − owed. */
export interface PaydayTotal extends SettledFigures {
  readonly currency: string;
  /** What the newly priced sales fetched. */
  readonly sales: string;
  /** That, with the corrections of earlier sales. */
  readonly income: string;
  /** What is kept for costs. A correction of an earlier sale changes it too. */
  readonly costs: string;
  /** The income after costs that is no member's, or is for loads that were paid by another method. */
  readonly forCommunity: string;
  /** What was divided by a price list, by weight or equally. */
  readonly shared: string;
  /** What members owed before. */
  readonly carried: string;
  /** What members get. */
  readonly paid: string;
  /** What members owe afterwards. */
  readonly owed: string;
}

/**
 * A member's figures for one material, in kilograms, litres or pieces. Those that are 0 are left out. From the second
 * edition: waited + unpricedBefore + brought + corrected + made + back − paidAtOnce − used − soldEarlier − sold − lost −
 * unpriced = waiting.
 */
export interface StatementGoods {
  readonly material: string;
  readonly unit: Unit;
  /** What waited at the last payday. */
  readonly waited?: string;
  /** What `unpriced` was at the last payday. */
  readonly unpricedBefore?: string;
  /** The loads that were entered since the last payday. */
  readonly brought?: string;
  /** The part of `brought` that came before the last payday. */
  readonly late?: string;
  /** By how much earlier loads were corrected. */
  readonly corrected?: string;
  /** Her part of what sorting or another run made. Negative if earlier runs now made less. */
  readonly made?: string;
  /** What sales that were paid earlier no longer take, so that it waits again. */
  readonly back?: string;
  /** What got a share of an amount, and so does not wait to be sold. Negative if earlier loads were lowered. */
  readonly paidAtOnce?: string;
  /** What went into sorting or another run. Negative if earlier runs now took less. */
  readonly used?: string;
  /** What sales that were paid earlier now take in addition. */
  readonly soldEarlier?: string;
  /** What this payday's sales took. */
  readonly sold?: string;
  /** What that fetched, before costs. */
  readonly fetched?: readonly Money[];
  /** What was lost or given away. Negative if more was found again. */
  readonly lost?: string;
  /** What has been sold but is not paid yet, because it has no price or its correction waits. */
  readonly unpriced?: string;
  /** What still waits to be sold. */
  readonly waiting?: string;
}

/** A member's part of some earlier sales, or of an earlier payday's amount. */
export interface CorrectedPart {
  /** In the correction's unit. */
  readonly quantity: string;
  /** Before costs. */
  readonly amount: string;
}

/** after.amount − before.amount − costs = amount. */
export interface StatementCorrection {
  /** `not-stated`, except in the first edition, which has nothing else but `material` and `amount`. */
  readonly cause: CorrectionCause;
  /** Left out for a share of an amount. */
  readonly material?: string;
  readonly unit?: Unit;
  /** For a share: the day of the payday whose amount is divided again. */
  readonly day?: Day;
  /** Her part of the sales in which it changed, or her share, as it was paid. */
  readonly before?: CorrectedPart;
  /** The same, as it is now. */
  readonly after?: CorrectedPart;
  /** How much more of those sales' costs she bears. Negative if less. */
  readonly costs?: string;
  /** What it adds to her pay. */
  readonly amount: string;
}

/** A member's pay in one currency. fetched − costs + share + corrections − carried + settled = paid − owes. */
export interface StatementPay extends SettledFigures {
  readonly currency: string;
  /** What the member's loads fetched in this payday's sales. */
  readonly fetched?: string;
  /** The member's part of the costs. */
  readonly costs?: string;
  /** The member's share of the amount. */
  readonly share?: string;
  /** What has changed about earlier paydays. */
  readonly corrections?: readonly StatementCorrection[];
  /** What the member owed before. */
  readonly carried?: string;
  /** What the member gets. */
  readonly paid: string;
  /** What is taken off the member's next pay. */
  readonly owes?: string;
}

export interface Statement {
  readonly member: string;
  /** One for each material and unit. */
  readonly goods: readonly StatementGoods[];
  /** One for each currency. */
  readonly pay: readonly StatementPay[];
}

export interface Debt extends Money {
  readonly member: string;
}

/** A keeper recorded what members are paid, or up to which day they had been paid before the first payday. */
type PaydayRecorded = Event<
  'PaydayRecorded',
  {
    readonly payday: string;
    /** What it covers, and how that is paid. */
    readonly terms: PaydayTerms;
    /** One for each currency. */
    readonly totals: readonly PaydayTotal[];
    /** What members owe afterwards. */
    readonly debts: readonly Debt[];
    /** The settlements of debts that it takes into account, if any. */
    readonly settled?: readonly SettledDebt[];
    /** What has changed about the past since the last payday, if anything. */
    readonly changes?: readonly PastChange[];
    /** How many members get a statement. */
    readonly statements: number;
  }
>;

/** One member's statement of a payday. */
export type MemberPaid = Event<
  'MemberPaid',
  Statement & {
    readonly payday: string;
    /** How many of the payday's statements come after this one. Those of a large payday follow in batches. */
    readonly left: number;
  }
>;

/** A keeper struck out the latest payday. What it covered is due again. */
type PaydayStruckOut = Event<'PaydayStruckOut', { readonly payday: string }>;

export type PaydayEvent = PaydayRecorded | MemberPaid | PaydayStruckOut;

const touches = (): string[] => [PAYDAYS];

export const paydayEvents = describeEvents<PaydayEvent>({
  PaydayRecorded: { wire: 'custody.payday-recorded.v1', visibility: 'community', touches },
  MemberPaid: { wire: 'custody.member-paid.v1', visibility: 'community' },
  PaydayStruckOut: { wire: 'custody.payday-struck-out.v1', visibility: 'community', touches },
});
