// Clocks and timestamps. Code that needs the time is given a `Clock`, and never reads the system time directly.

/** Canonical RFC 3339 instant in UTC with milliseconds; such strings sort by time. */
export type Instant = string;

/** Matches an RFC 3339 instant in a request. It must have a UTC offset, and `msOf` can parse every match. */
export const INSTANT =
  /^\d{4}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])T([01]\d|2[0-3]):[0-5]\d:[0-5]\d(\.\d{1,9})?(Z|[+-]([01]\d|2[0-3]):[0-5]\d)$/;

export interface Clock {
  /** Milliseconds since 1970-01-01T00:00:00Z. */
  now(): number;
  /** Milliseconds of a clock that never jumps, from an arbitrary start. */
  monotonic(): number;
  /** The latest that it may be. It is after `now` only while a clock that went ahead is not trusted. */
  latest?(): number;
  readonly kind: 'system' | 'simulated';
}

export const systemClock: Clock = {
  kind: 'system',
  now: () => Date.now(),
  monotonic: () => performance.now(),
};

/** A clock that only moves when told to. */
export class SimulatedClock implements Clock {
  readonly kind = 'simulated';
  /** True if time passes only when `advanceTo` is called. False if the clock also runs by itself. */
  readonly stands: boolean = true;
  private time: number;

  constructor(start: Instant | number) {
    this.time = typeof start === 'number' ? start : msOf(start);
  }

  now(): number {
    return this.time;
  }

  monotonic(): number {
    return this.time;
  }

  /** Moves forward to an instant. @throws RangeError when it lies in the past. */
  advanceTo(instant: Instant | number): void {
    const to = typeof instant === 'number' ? instant : msOf(instant);
    if (!(to >= this.time)) throw new RangeError('a simulated clock only moves forward');
    this.time = to;
  }
}

/** A simulated clock that runs by itself from the given time. It can also be moved forward. */
export class RunningClock extends SimulatedClock {
  override readonly stands = false;
  private readonly started = systemClock.monotonic();

  override now(): number {
    return super.now() + this.elapsedMs();
  }

  override monotonic(): number {
    return this.now();
  }

  /** Does nothing if the clock has already passed that time. */
  override advanceTo(instant: Instant | number): void {
    const to = typeof instant === 'number' ? instant : msOf(instant);
    super.advanceTo(Math.max(to - this.elapsedMs(), super.now()));
  }

  private elapsedMs(): number {
    return Math.floor(systemClock.monotonic() - this.started);
  }
}

export const instantOf = (ms: number): Instant => new Date(ms).toISOString();

/** Parses a timestamp to ms. @throws RangeError if the text is not one */
export function msOf(instant: Instant): number {
  const ms = Date.parse(instant);
  if (Number.isNaN(ms)) throw new RangeError(`not an instant: ${instant}`);
  return ms;
}

const UNITS = { seconds: 1_000, minutes: 60_000, hours: 3_600_000, days: 86_400_000 } as const;

export type Duration = { readonly [U in keyof typeof UNITS]?: number };

export const msOfDuration = (duration: Duration): number =>
  Object.entries(duration).reduce((sum, [unit, n]) => sum + n * UNITS[unit as keyof typeof UNITS], 0);

export const after = (instant: Instant, duration: Duration): Instant =>
  instantOf(msOf(instant) + msOfDuration(duration));

export const laterOf = (one: Instant, other: Instant): Instant => (one > other ? one : other);
