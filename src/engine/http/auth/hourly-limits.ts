// What anybody may ask of the service without being known, and only so often an hour from one address: it costs others something, a letter, say, or a look.
import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { RateLimit } from './rate-limit.ts';
import { edgeRejections } from '../problems/rejections.ts';

const HOUR_IN_SECONDS = 3_600;

/** So many an hour, of whatever `take` is told. */
export const hourly = (most: number): RateLimit => new RateLimit(most / HOUR_IN_SECONDS, most);

@Injectable()
export class HourlyLimits {
  private readonly limits = new Map<string, RateLimit>();

  /** @param what the same word for the same thing @throws Rejection TooManyRequests */
  take(what: string, { ip }: Pick<FastifyRequest, 'ip'>, most: number): void {
    const limit = this.limits.get(what) ?? hourly(most);
    this.limits.set(what, limit);
    if (!limit.take(ip)) throw edgeRejections.TooManyRequests({ retryAfter: Math.ceil(HOUR_IN_SECONDS / most) });
  }
}
