// What time it is for a read.
import { instantOf, type Instant } from '#kernel';
import { timeOfPosition, type LogReader, type ServiceClock } from '../ports.ts';
import type { Reading } from './reading.ts';

/** Now; for a read of the past, the time of the last event that it shows. */
export const momentOf = ({ asOf }: Reading, log: LogReader, clock: ServiceClock): Instant =>
  instantOf(asOf === undefined ? clock.now() : timeOfPosition(log)(Math.max(asOf, 1)));
