// What a dashboard shows for a period. This is the JSON of `/dashboard`; the page, the wall, embedded charts and reports
// draw it. It never has a person's id or name, a ballot, evidence or a storage place. What the reader may not see is null.
import type { Amounts, MaterialFigures } from '#custody';
import type { ProtocolCourse, VoteCount } from '#governance';
import type { Day, Instant, Period, Step } from '#kernel';
import type { Clearance } from './clearance.ts';

export interface DashboardQuery {
  readonly period: Period;
  readonly today: Day;
  readonly clearance: Clearance;
}

/** A count for the whole period, and for each of the dashboard's `steps`. */
export interface Counted {
  readonly count: number;
  readonly bySteps: readonly number[];
}

type ForMembers = 'found' | 'used' | 'disposed' | 'lost' | 'stolen';

/** Visitors get only the measures that `/totals` has, so for them the equation has gaps. */
export type ShownAmounts = Omit<Amounts, ForMembers> & Readonly<Record<ForMembers, string | null>>;

/** Kilograms of everything that is measured by weight. */
export interface Masses extends ShownAmounts {
  /** 1 − wentOut / takenIn. Null unless that is between 0 and 1. */
  readonly keptHere: number | null;
}

export const HOLDERS = ['community', 'facilities', 'members', 'outsiders'] as const;

export interface MaterialShown extends Pick<MaterialFigures, 'material' | 'unit'>, ShownAmounts {
  readonly name: string;
  /** The stock at the end of each step. */
  readonly stockBySteps: readonly string[];
  /** Who holds it now, including what we keep for outside owners. Null for a period that is over, and for visitors. */
  readonly holders: Readonly<Record<(typeof HOLDERS)[number], string>> | null;
  /** The keys of the protocols and barriers in force that cover it. */
  readonly protectedBy: readonly string[];
}

export interface CustodyShown extends Masses {
  readonly bySteps: readonly Masses[];
  /** The period of the same length before. Null unless the community existed from its start. */
  readonly before: (Period & { readonly takenIn: string }) | null;
  /** Kilograms first, the largest intake first. */
  readonly materials: readonly MaterialShown[];
}

export interface ProtocolShown extends ProtocolCourse {
  /** The siphon attempts that it refused in the period. */
  readonly refusals: number | null;
  /** The weeks with refusals, if the period is about a year; otherwise the steps with refusals. */
  readonly refusalsOverTime: readonly (Period & { readonly count: number })[] | null;
  /** Our own offers that it blocked in the period. */
  readonly blockedOffers: number | null;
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
    /** The facility's name. Null if it happened anywhere else. */
    readonly facility: string | null;
    readonly at: Instant;
    readonly isOpen: boolean;
  }[];
}

export interface Dashboard extends Period {
  readonly timeZone: string;
  /** The day that the figures are read on. */
  readonly today: Day;
  readonly step: Step;
  /** The period, divided for charts. Every `…BySteps` follows this list. */
  readonly steps: readonly Period[];
  readonly custody: CustodyShown | null;
  /** Those that were proposed or in force at some time in the period: in force first, then under way, then ended. */
  readonly protocols: readonly ProtocolShown[];
  readonly siphonAttempts: AttemptsShown | null;
  readonly blockedOffers: Counted | null;
  /** Siphon attempts that members reported. */
  readonly reportedAttempts: Counted | null;
  readonly votes: VotesShown | null;
  readonly sabotageReports: SabotageShown | null;
}
