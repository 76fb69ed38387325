// Makes a running service's log unavailable.
import { LogUnavailable } from '#event-log';
import type { ServiceHere } from './service.ts';

interface Outage {
  /** How long ago the replica was last known to be current, in ms. */
  readonly lag?: number;
  readonly outcome?: LogUnavailable['outcome'];
}

/** @returns a function that ends the outage */
export function beginOutage({ service }: ServiceHere, { lag = 0, outcome = 'none' }: Outage = {}): () => void {
  const { log } = service.stores;
  const working = { append: log.append.bind(log), status: log.status.bind(log) };
  log.append = () => Promise.reject(new LogUnavailable('the cluster is out of reach', outcome));
  log.status = () => ({ state: 'unavailable', reason: 'the cluster is out of reach', lag });
  return () => void Object.assign(log, working);
}
