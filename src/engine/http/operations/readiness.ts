// The readiness interface: whether the service can take requests, and if not, why.

export interface ReadinessCheck {
  readonly ok: boolean;
  /** Why the check failed. */
  readonly reason?: string;
  readonly [fact: string]: unknown;
}

export interface ReadinessReport {
  readonly ready: boolean;
  readonly version: string;
  readonly checks: Readonly<Record<'log' | 'views' | 'obligations' | 'clock' | 'accepting', ReadinessCheck>>;
}

export abstract class Readiness {
  abstract report(): ReadinessReport;
}
