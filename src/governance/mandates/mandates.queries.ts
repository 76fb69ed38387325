// Queries on the view of mandates.
import type { Audience, Instant } from '#kernel';
import type { Read, ReaderOf } from '#runtime';
import type { GovernanceTables } from '../protocol-status/protocol-status.queries.ts';
import type { mandatesView } from './mandates.view.ts';

export type BarrierRow = Read<typeof mandatesView.tables.barrier.columns>;

export const activeBarriers = ({ barrier }: ReaderOf<typeof mandatesView.tables>, now: Instant): BarrierRow[] =>
  [...barrier.scan({ state: 'raised' })].filter(({ until }) => now < until);

export type EmergencyDecisionRow = Read<typeof mandatesView.tables.decision.columns>;

/** A barrier is public, whoever raised it. */
export const emergencyReaders = ({ key, what }: EmergencyDecisionRow): Audience[] => [
  what === 'barrier-raised' ? 'public' : { decision: key },
];

/** Whether an emergency decision's time is not up, but what it decided has been undone, replaced or outlived. */
export function isOvertaken(
  { barrier }: ReaderOf<typeof mandatesView.tables>,
  { protocol }: GovernanceTables,
  { key, what, until }: EmergencyDecisionRow,
  now: Instant,
): boolean {
  if (until <= now || what === 'rally-mandated') return false;
  if (what === 'protocol-adopted') return ![...protocol.scan()].some(({ proposal }) => proposal === key);
  if (what === 'barrier-lifted')
    return ![...barrier.scan({ state: 'lifted' })].some((one) => one.liftedBy === key && now < one.until);
  const raised = barrier.require(key);
  return raised.state !== 'raised' && !isLiftedForAWhile(raised, now);
}

export const isLiftedForAWhile = ({ state, liftedUntil, until }: BarrierRow, now: Instant): boolean =>
  state === 'lifted' && liftedUntil !== null && liftedUntil < until && now < liftedUntil;
