// Commands by which the service records the sending of an alert. No route takes them.
import type { AlertOwed, Delivery } from './alert.ts';

export class TakeAlertRound {
  readonly owed!: AlertOwed;
}

export class RecordDeliveries {
  readonly owed!: AlertOwed;
  readonly deliveries!: readonly Delivery[];
  /** Nothing is left to try. */
  readonly isLast!: boolean;
}
