// Loads what a decision needs to tell whether people have lost time.
import { charter, CHARTER_STREAM, isInForce, loadRestore } from '#community';
import type { Instant } from '#kernel';
import type { Load } from '#runtime';
import { availability, AVAILABILITY_STREAM, gapsUpTo } from './availability.ts';
import type { Downtime } from './periods.ts';

export function loadOutageRule(load: Load): Downtime['outage'] {
  const current = load(charter, CHARTER_STREAM);
  return isInForce(current) ? current.rules.outage : undefined;
}

export const loadDowntime = (load: Load, now: Instant): Omit<Downtime, 'now'> => ({
  outage: loadOutageRule(load),
  gaps: gapsUpTo(load(availability, AVAILABILITY_STREAM), now),
  restore: loadRestore(load),
});
