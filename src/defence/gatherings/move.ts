// What a change of a gathering's times or place means for the things that hang on it.
import { instantOf, msOf, msOfDuration, type Instant } from '#kernel';
import type { Setting } from './gathering.events.ts';

export interface Move {
  readonly from: Setting;
  readonly to: Setting;
}

const DAY = msOfDuration({ days: 1 });

export const settingOf = ({ startsAt, endsAt, where }: Setting): Setting => ({ startsAt, endsAt, where });

export const isSamePlace = (a: string, b: string): boolean =>
  a.localeCompare(b, 'en', { sensitivity: 'base', ignorePunctuation: true }) === 0;

/** Whether helpers must be asked again. They need not be if only the end has changed. */
export const unsettlesHelpers = ({ from, to }: Move): boolean =>
  from.startsAt !== to.startsAt || !isSamePlace(from.where, to.where);

export const shiftedBy = (at: Instant, ms: number): Instant => instantOf(msOf(at) + ms);

/**
 * How far the things within a gathering move, in ms. Opening earlier or closing later moves nothing. If it moves and
 * also changes its length, they keep their time of day as far as possible.
 */
export function shiftOf({ from, to }: Move): number {
  const start = msOf(to.startsAt) - msOf(from.startsAt);
  const end = msOf(to.endsAt) - msOf(from.endsAt);
  if (start * end <= 0) return 0;
  const offWholeDays = (ms: number): number => Math.abs(ms - Math.round(ms / DAY) * DAY);
  return offWholeDays(end) < offWholeDays(start) ? end : start;
}
