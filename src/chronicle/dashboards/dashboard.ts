// What a dashboard shows for a period. This is the JSON of `/dashboard`; the page, the wall, embedded charts and reports
// draw it. It never has a person's id or name, a ballot, evidence or a storage place. What the reader may not see is null,
// and so is every figure of a period that has not begun.
import type { Amounts, MaterialFigures } from '#custody';
import type { Clearance } from '#defence/defence-log';
import type { ProtocolCourse, VoteCount } from '#governance';
import type { Day, Instant, Period, Quantity, Step, Unit } from '#kernel';

export const COMPARISONS = ['previous', 'last-year'] as const;
export type ComparisonKind = (typeof COMPARISONS)[number];

export interface DashboardQuery {
  readonly period: Period;
  readonly today: Day;
  readonly clearance: Clearance;
  readonly material?: string | undefined;
  readonly compare?: ComparisonKind | undefined;
}

/** A count for the whole period, and for each of the dashboard's `steps`. */
export interface Counted {
  readonly count: number;
  readonly bySteps: readonly number[];
}

/** The material measures that the charter's `totals` releases. */
export const PUBLIC_MEASURES = ['takenIn', 'received', 'made', 'passedOn', 'wentOut', 'inStock'] as const;
export type Withheld = Exclude<keyof Amounts, (typeof PUBLIC_MEASURES)[number] | 'stockAtStart'>;

/** The equation has gaps for a reader who may not see the outflows. */
export type ShownAmounts = Omit<Amounts, Withheld> & Readonly<Record<Withheld, string | null>>;

/** The sums of all materials in the custody's unit. Both shares would reveal losses, so they come with the outflows. */
export interface Masses extends ShownAmounts {
  /** The share of what came in that was not passed on, disposed of, lost or stolen. Null unless between 0 and 1. */
  readonly keptHere: number | null;
  /** The share of what came in that was not destroyed, lost or stolen. Null unless between 0 and 1. */
  readonly diverted: number | null;
  /** The same as an amount. It includes what came from outsiders, and what is still in stock. */
  readonly divertedAmount: string | null;
}

export interface Co2eEstimate {
  /** What came in, less what was destroyed, lost or stolen. Wasting older stock can make it negative. */
  readonly counted: string;
  /** Kilograms of CO₂e for each unit. */
  readonly factor: string | null;
  readonly source: string | null;
  readonly avoided: string | null;
}

/** With several parts, `factor` is the mean of theirs, weighted by what they count. */
export interface MaterialCo2e extends Co2eEstimate {
  /** The period up to today, divided on the days on which a factor begins. */
  readonly parts: readonly (Period & Co2eEstimate)[];
}

export interface Co2e {
  /** Kilograms. Null if none of the materials has a factor. */
  readonly avoided: string | null;
  /** What counts but has no factor, by unit. */
  readonly withoutFactor: readonly Quantity[];
  /** The same as a share of the mass that counts. Null if none does. */
  readonly shareWithoutFactor: number | null;
}

export const HOLDERS = ['community', 'facilities', 'members', 'outsiders'] as const;

export interface MaterialShown extends Pick<MaterialFigures, 'material' | 'unit'>, ShownAmounts {
  readonly name: string;
  /** The stock at the end of each step. */
  readonly stockBySteps: readonly string[];
  /** Who holds it now, including what we keep for outside owners. Null for a period that is over, and for visitors. */
  readonly holders: Readonly<Record<(typeof HOLDERS)[number], string>> | null;
  /** How much of the stock is on loan now. Null like `holders`. */
  readonly lent: string | null;
  /** The keys of the protocols and barriers that cover it now or, for a period that is over, did at some time in it. */
  readonly protectedBy: readonly string[];
  readonly co2e: MaterialCo2e | null;
}

export interface CustodyTotals extends Masses {
  /** What was taken in, for each unit that has any. Kilograms come first. */
  readonly intake: readonly Quantity[];
  readonly co2e: Co2e | null;
}

export interface CustodyShown extends CustodyTotals {
  /** Kilograms, unless the dashboard is for one material that is not weighed. */
  readonly unit: Unit;
  readonly bySteps: readonly Masses[];
  /** The period of the same length before. Null unless the community existed from its start. */
  readonly before: (Period & { readonly takenIn: string }) | null;
  /** Kilograms first, the largest intake first. */
  readonly materials: readonly MaterialShown[];
}

/** How often outsiders were refused, and the two ways in which that happens. */
export interface Kept {
  readonly count: number;
  readonly siphonAttempts: number;
  /** Only those that were meant for an outside party. */
  readonly blockedOffers: number;
}

export interface KeptShown extends Kept, Counted {
  /** The most first. Null for visitors. */
  readonly parties: readonly KeptFromParty[] | null;
}

interface KeptFromParty extends Kept, Counted {
  readonly party: string;
  readonly name: string;
  /** How many of its siphon attempts it disputed and won. They are still counted. */
  readonly upheld: number;
}

/** What went to outsiders of a protocol's materials, in two equal spans around the day it first took effect. */
export interface BeforeAndAfter {
  readonly measure: 'passedOn';
  readonly materials: ProtocolCourse['materials'];
  readonly before: Period & { readonly amounts: readonly Quantity[] };
  readonly after: Period & { readonly amounts: readonly Quantity[] };
}

export interface ProtocolShown extends ProtocolCourse {
  /** The siphon attempts that it refused in the period. */
  readonly refusals: number | null;
  /** The weeks with refusals, if the period is about a year; otherwise the steps with refusals. */
  readonly refusalsOverTime: readonly (Period & { readonly count: number })[] | null;
  /** Our own offers that it blocked in the period. */
  readonly blockedOffers: number | null;
  readonly keptFromOutsiders: (Kept & { readonly overTime: readonly (Period & Kept)[] }) | null;
  /** What left against it in the period, by unit. */
  readonly leftAgainst: readonly Quantity[] | null;
  readonly beforeAndAfter: BeforeAndAfter | null;
}

export interface AttemptsShown extends Counted {
  /** The most attempts first. Null for visitors. */
  readonly parties: readonly (Counted & { readonly party: string; readonly name: string })[] | null;
}

export interface VotesShown extends VoteCount {
  /** `voted / eligible`. Null without votes. */
  readonly turnout: number | null;
  readonly turnoutBySteps: readonly (number | null)[];
}

export interface SabotageShown extends Counted {
  /** The period's latest reports, newest first. */
  readonly latest: readonly {
    readonly sabotage: string;
    /** The facility's name. Null if it happened anywhere else, and for a read key. */
    readonly facility: string | null;
    readonly at: Instant;
    readonly isOpen: boolean;
  }[];
}

/** The main figures of an earlier period. Those of governance are null if it ended before the founding. */
export interface Comparison extends Period {
  readonly kind: ComparisonKind;
  readonly custody: CustodyTotals | null;
  readonly keptFromOutsiders: Kept | null;
  readonly turnout: number | null;
}

export interface Dashboard extends Period {
  readonly timeZone: string;
  /** The day that the figures are read on. */
  readonly today: Day;
  readonly foundedOn: Day;
  /** The day of the founding, or of an earlier load that was entered later. */
  readonly recordsFrom: Day;
  /** The one material that it is for. Figures that have no material are then null. */
  readonly material: string | null;
  readonly step: Step;
  /** The steps of the period that have begun. Every `…BySteps` follows this list. */
  readonly steps: readonly Period[];
  readonly custody: CustodyShown | null;
  /** Those that were proposed or in force at some time in the period: in force first, then under way, then ended. */
  readonly protocols: readonly ProtocolShown[];
  readonly keptFromOutsiders: KeptShown | null;
  readonly siphonAttempts: AttemptsShown | null;
  readonly blockedOffers: Counted | null;
  /** Siphon attempts that members reported. */
  readonly reportedAttempts: Counted | null;
  readonly votes: VotesShown | null;
  readonly sabotageReports: SabotageShown | null;
  readonly comparison: Comparison | null;
}
