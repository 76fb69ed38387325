// Hourly limits per IP address for anonymous requests that burden others, such as by sending an email or needing a
// review.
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

  /**
   * @param what names the kind of request; each name has its own limit
   * @throws Rejection TooManyRequests
   */
  take(what: string, { ip }: Pick<FastifyRequest, 'ip'>, most: number): void {
    const limit = this.limits.get(what) ?? createHourlyLimit(most);
    this.limits.set(what, limit);
    if (!limit.take(ip)) throw edgeRejections.TooManyRequests({ retryAfter: Math.ceil(HOUR_IN_SECONDS / most) });
  }
}
