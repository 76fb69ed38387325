// Hints on Today can be hidden. A cookie remembers that, because it is not worth an entry in the record.
import { IsIn } from 'class-validator';
import type { FastifyRequest } from 'fastify';
import { cookieHeader } from '#http';
import type { Visit } from '#web/visit.ts';

const HINTS = ['welcome', 'checklist', 'no-email'] as const;
export type HintName = (typeof HINTS)[number];

const YEAR_IN_SECONDS = 365 * 86_400;

export class HideHint {
  @IsIn(HINTS)
  readonly hint!: HintName;
}

export const isHidden = (visit: Visit, hint: HintName): boolean => visit.cookie(`hide-${hint}`) !== undefined;

export const hidingCookie = (request: FastifyRequest, hint: HintName): string =>
  cookieHeader(request, `hide-${hint}`, '1', YEAR_IN_SECONDS);
