// Problem details (RFC 9457), the format of every refusal.
import { HttpException } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { AppendTooLarge, LogError, LogUnavailable } from '#event-log';
import { defined, Rejection } from '#kernel';
import {
  BlobDamaged,
  BlobTooLarge,
  isSqliteError,
  KeyFileDamaged,
  KeyMissing,
  NoHardLinks,
  SealBroken,
  SecretsMissing,
} from '#runtime';
import { edgeRejections } from './rejections.ts';
import { POSITION_HEADER } from '../responses/responses.ts';

export const PROBLEM_TYPE = 'application/problem+json; charset=utf-8';

export interface Problem {
  /** `urn:biolithic:rejection:<name>`. */
  readonly type: string;
  readonly title: string;
  readonly status: number;
  readonly detail: string;
  /** `urn:biolithic:request:<id>`. The id also appears in the service's diagnostic log. */
  readonly instance: string;
  readonly name: string;
  readonly rule: string;
  readonly details: Readonly<Record<string, unknown>>;
  /** The field or route to use next. Unlike `rule`, it is never shown on a page. */
  readonly hint?: string;
  /** The log position of the refusal's record, if there is one. Pass it as `waitFor` to read the record. */
  readonly position?: number;
}

/** `VotingNotOpen` → `Voting not open`. */
const titleFromRejectionName = (name: string): string => {
  const words = name.replace(/(?<=[a-z0-9])(?=[A-Z])|(?<=[A-Z])(?=[A-Z][a-z])/g, ' ').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
};

export const toProblem = (rejection: Rejection, requestId: string, hint?: string): Problem => ({
  type: `urn:biolithic:rejection:${rejection.name}`,
  title: titleFromRejectionName(rejection.name),
  status: rejection.status,
  detail: rejection.message,
  instance: `urn:biolithic:request:${requestId}`,
  name: rejection.name,
  rule: rejection.rule,
  ...defined({ hint }),
  details: rejection.details,
  ...(rejection.recordedAt === undefined ? {} : { position: rejection.recordedAt }),
});

const BY_STATUS: Record<number, (details?: Record<string, unknown>) => Rejection> = {
  403: edgeRejections.RefusedToAll,
  404: edgeRejections.NoSuchRoute,
  405: edgeRejections.MethodNotAllowed,
  408: edgeRejections.TooSlow,
  413: edgeRejections.TooLarge,
  414: edgeRejections.MalformedRequest,
  415: edgeRejections.UnsupportedMediaType,
  431: edgeRejections.HeadersTooLarge,
  503: edgeRejections.Unavailable,
};

/** Errors that mean that keys are lost, altered or cannot be made. Only the operator can put that right. */
const SECRETS_BROKEN = [SecretsMissing, KeyMissing, KeyFileDamaged, NoHardLinks, SealBroken] as const;

/** Converts an error to a rejection. Returns undefined for a bug. */
export function rejectionOf(error: unknown): Rejection | undefined {
  if (error instanceof Rejection) return error;
  if (error instanceof BlobDamaged) return edgeRejections.Unavailable({ why: 'evidence' });
  if (error instanceof BlobTooLarge) return edgeRejections.TooLarge({ limit: error.limit });
  if (error instanceof AppendTooLarge) return edgeRejections.TooLarge({ bytes: error.bytes, limit: error.limit });
  if (error instanceof LogUnavailable) return edgeRejections.Unavailable({ why: 'log', outcome: error.outcome });
  if (error instanceof LogError) return edgeRejections.Unavailable({ why: 'log' });
  // A full disk or a damaged file. The client gets only a short reason, and the details go to the diagnostic log.
  if (isSqliteError(error)) return edgeRejections.Unavailable({ why: 'storage' });
  if (SECRETS_BROKEN.some((broken) => error instanceof broken)) return edgeRejections.Unavailable({ why: 'secrets' });
  // Nest's and Fastify's own errors, such as unknown routes, unreadable bodies and denied access.
  const status = error instanceof HttpException ? error.getStatus() : statusOf(error);
  if (status === undefined || (status >= 500 && status !== 503)) return undefined;
  return (BY_STATUS[status] ?? edgeRejections.MalformedRequest)();
}

function statusOf(error: unknown): number | undefined {
  const status = error instanceof Error && 'statusCode' in error ? error.statusCode : undefined;
  return typeof status === 'number' && status >= 400 ? status : undefined;
}

export const INTERNAL_ERROR = new Rejection(
  'InternalError',
  500,
  'the service failed',
  'This is not your fault. Give the `instance` of this response to whoever runs the service, so they can find the cause.',
);

/** The Retry-After value in whole seconds, from the rejection's details. Defaults to 1. */
function formatRetryAfter({ details: { retryAfter: seconds } }: Rejection): string {
  return typeof seconds === 'number' && seconds >= 1 ? String(Math.ceil(seconds)) : '1';
}

/** Called with the name of every refusal sent. */
export type OnProblem = (name: string) => void;

/** Counts a problem response. Unexpected server errors are logged with their stack; ordinary refusals are not. */
export function noteProblem(error: unknown, request: FastifyRequest, onProblem: OnProblem): Rejection {
  const rejection = rejectionOf(error) ?? INTERNAL_ERROR;
  if (rejection.status >= 500 && !(error instanceof Rejection))
    request.log.error({ request: request.id, err: error }, 'request failed');
  onProblem(rejection.name);
  return rejection;
}

/** Says when to try again after a failure that will pass. Nobody is there to reload the wall, so its browser does. */
export function askToRetry({ url }: FastifyRequest, reply: FastifyReply, rejection: Rejection): void {
  const { status } = rejection;
  if (status === 503 || status === 429) void reply.header('retry-after', formatRetryAfter(rejection));
  if ((status >= 500 || status === 429) && /[?&]wall(?:[=&]|$)/.test(url)) void reply.header('refresh', '30');
}

/** Tells a program how to authenticate, or when to try again. */
export function setRefusalHeaders(request: FastifyRequest, reply: FastifyReply, rejection: Rejection): void {
  if (rejection.status === 401) {
    const isInvalid = rejection.name === 'InvalidToken' || rejection.name === 'InvalidAccessKey';
    reply.header('www-authenticate', isInvalid ? 'Bearer error="invalid_token"' : 'Bearer');
  }
  askToRetry(request, reply, rejection);
}

/** Sends an error as a problem response. */
export function sendProblem(
  error: unknown,
  request: FastifyRequest,
  reply: FastifyReply,
  onProblem: OnProblem,
  hint?: string,
): void {
  if (reply.sent) return;
  const rejection = noteProblem(error, request, onProblem);
  reply.code(rejection.status).header('content-type', PROBLEM_TYPE).header('cache-control', 'no-store');
  setRefusalHeaders(request, reply, rejection);
  if (rejection.recordedAt !== undefined) void reply.header(POSITION_HEADER, String(rejection.recordedAt));
  // Close the connection instead of reading the rest of an oversized body.
  if (rejection.status === 413) reply.header('connection', 'close');
  void reply.send(JSON.stringify(toProblem(rejection, request.id, hint)));
}
