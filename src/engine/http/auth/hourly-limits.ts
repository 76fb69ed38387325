// Hourly limits for requests that burden others, such as by sending an email, needing a review or filling the log.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { RateLimit } from './rate-limit.ts';
import { edgeRejections } from '../problems/rejections.ts';

const HOUR_IN_SECONDS = 3_600;

/** Creates a limit of `most` requests an hour for each key. */
export const createHourlyLimit = (most: number): RateLimit => new RateLimit(most / HOUR_IN_SECONDS, most);

@Injectable()
export class HourlyLimits {
  private readonly limits = new Map<string, RateLimit>();

  constructor(private readonly general: RateLimit) {}

  /**
   * Limits an IP address.
   * @param what names the kind of request; each name has its own limit
   * @throws Rejection TooManyRequests
   */
  take(what: string, { ip }: Pick<FastifyRequest, 'ip'>, most: number): void {
    this.takeFrom(what, ip, most);
  }

  /** Limits a known person or party, unless the general rate limit is off. @throws Rejection TooManyRequests */
  takeFor(what: string, id: string, most: number): void {
    if (!this.general.isOff) this.takeFrom(what, id, most);
  }

  private takeFrom(what: string, key: string, most: number): void {
    const limit = this.limits.get(what) ?? createHourlyLimit(most);
    this.limits.set(what, limit);
    if (!limit.take(key)) throw edgeRejections.TooManyRequests({ retryAfter: Math.ceil(HOUR_IN_SECONDS / most) });
  }
}
