import { instantOf, type Instant } from '#kernel';
import { createPositionTimeLookup, type LogReader, type ServiceClock } from '../ports.ts';
import type { Reading } from './reading.ts';

/** The current time, or for a read of the past, the time asked for or else that of the last event that it includes. */
export const momentOf = ({ asOf, time }: Reading, log: LogReader, clock: ServiceClock): Instant =>
  instantOf(asOf === undefined ? clock.now() : (time ?? createPositionTimeLookup(log)(Math.max(asOf, 1))));
