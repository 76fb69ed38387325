import { instantOf, type Instant } from '#kernel';
import { createPositionTimeLookup, type LogReader, type ServiceClock } from '../ports.ts';
import type { Reading } from './reading.ts';

/** The current time, or for a read of the past, the time of the last event that it includes. */
export const momentOf = ({ asOf }: Reading, log: LogReader, clock: ServiceClock): Instant =>
  instantOf(asOf === undefined ? clock.now() : createPositionTimeLookup(log)(Math.max(asOf, 1)));
