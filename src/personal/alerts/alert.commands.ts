// Internal commands that record the sending of an alert. No route accepts them.
import type { AlertOwed, Delivery } from './alert.ts';

export class TakeAlertRound {
  readonly owed!: AlertOwed;
  /** How long until the first receiver may be tried again, if all that are left have asked to wait. */
  readonly waitMs?: number;
}

export class RecordDeliveries {
  readonly owed!: AlertOwed;
  readonly title!: string;
  readonly deliveries!: readonly Delivery[];
  /** True when no receiver is left to retry. */
  readonly isLast!: boolean;
}
