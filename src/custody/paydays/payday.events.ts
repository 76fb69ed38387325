// What a payday stores. Statements are printed from these events alone, so they never change.
import { describeEvents, type Day, type Event, type Unit } from '#kernel';
import type { Money } from '../trade/money.ts';

export const SHARING_METHODS = ['sold', 'value', 'weight', 'equally'] as const;
export type SharingMethod = (typeof SHARING_METHODS)[number];

export const CORRECTION_CAUSES = ['cancelled', 'returned', 'sale-corrected', 'load-changed', 'other-entry'] as const;
export type CorrectionCause = (typeof CORRECTION_CAUSES)[number];

/** It has no events of its own. Every payday touches it, so that they come one after another. */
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
}

/** One currency's sums. income − costs − forCommunity + shared − carried = paid − owed. */
export interface PaydayTotal {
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

/** A member's figures for one material, in kilograms, litres or pieces. Those that are 0 are left out. */
export interface StatementGoods {
  readonly material: string;
  readonly unit: Unit;
  /** The loads that were entered since the last payday. */
  readonly brought?: string;
  /** The part of `brought` that came before the last payday. */
  readonly late?: string;
  /** By how much earlier loads were corrected. */
  readonly corrected?: string;
  /** What went into sorting or another run. */
  readonly used?: string;
  /** What this payday's sales took. */
  readonly sold?: string;
  /** What that fetched, before costs. */
  readonly fetched?: readonly Money[];
  /** What was lost or given away. Negative if more was found again. */
  readonly lost?: string;
  /** What has been sold, but has no price yet. */
  readonly unpriced?: string;
  /** What still waits to be sold. */
  readonly waiting?: string;
}

interface StatementCorrection {
  /** `other-entry` means that another entry changed which loads were sold first, or how an amount is divided. */
  readonly cause: CorrectionCause;
  /** Left out for a share of an amount. */
  readonly material?: string;
  /** After the costs that its sale bore. */
  readonly amount: string;
}

/** A member's pay in one currency. fetched − costs + share + corrections − carried = paid − owes. */
export interface StatementPay {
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
