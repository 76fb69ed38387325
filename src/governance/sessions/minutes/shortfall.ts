// What a meeting needs to approve minutes. Before 2.0 the API asked for less, so copies say what was missing.
import { dayOf } from '#kernel';
import { heldAtOf, type MinutesText } from './text.ts';

export const SHORTFALLS = ['same-day', 'too-few'] as const;
export type Shortfall = (typeof SHORTFALLS)[number];

const MIN_CHECKED_IN = 2;

export interface Approving {
  /** When the minutes' own session was held, in milliseconds. */
  readonly heldAt: number;
  /** When the approving session was held. */
  readonly laterAt: number;
  /** How many members had checked themselves in there. At a council's meeting, being ticked counts too. */
  readonly checkedIn: number;
}

export const listShortfalls = ({ heldAt, laterAt, checkedIn }: Approving, timeZone: string): Shortfall[] => [
  ...(dayOf(laterAt, timeZone) > dayOf(heldAt, timeZone) ? [] : (['same-day'] as const)),
  ...(checkedIn >= MIN_CHECKED_IN ? [] : (['too-few'] as const)),
];

type Text = Omit<MinutesText, 'changes'>;

/** @param attendance at the later session. `listed` are those whom its minutes list as present. */
export const approvingOf = (
  earlier: Text,
  later: Text,
  attendance: Record<'checkedIn' | 'listed', number>,
): Approving => ({
  heldAt: heldAtOf(earlier),
  laterAt: heldAtOf(later),
  checkedIn: Math.max(attendance.checkedIn, later.council && earlier.edition >= 4 ? attendance.listed : 0),
});
