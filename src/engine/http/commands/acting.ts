// The `@Acting()` parameter: who sends a command, on whose behalf, with which command id and precondition.
import { createParamDecorator, HttpCode, HttpStatus, type ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { commandIdOfRequest, type Viewer } from '#kernel';
import { callerOf } from '../auth/caller.ts';
import { DRY_RUN_HEADER, isDryRun } from './dry-run.ts';
import { describeRoute } from '../openapi/metadata.ts';
import { edgeRejections } from '../problems/rejections.ts';
import { phoneOf, type SharedPhone } from '../auth/shared-phone.ts';

/**
 * The actor of a command that is sent to a public route without a token. The route can name a real person instead, with
 * `acting.as(person)`.
 */
export const NOBODY = 'nobody';

export interface Acting {
  /** The sender's person id. */
  readonly actor: string;
  /** The id of the party that the sender acts for. */
  readonly onBehalfOf?: string;
  /** A UUID v5 of the actor and the Idempotency-Key. */
  readonly commandId: string;
  /** The position from If-Match. The command is refused if its stream has changed since. */
  readonly ifPosition?: number;
  /** Set for a dry run: the viewer who will see the result. */
  readonly dryRun?: Viewer;
  /** Set if the sender has unlocked a shared phone. */
  readonly phone?: SharedPhone;
  /** Called once a command is in the log. */
  readonly onRecorded?: (position: number) => void;
  /** Returns a copy with another actor. For public routes, where the command itself proves who is acting. */
  as(person: string): Acting;
}

const createActing = (
  actor: string,
  key: string,
  rest: Pick<Acting, 'onBehalfOf' | 'ifPosition' | 'dryRun' | 'phone' | 'onRecorded'>,
): Acting => ({
  actor,
  commandId: commandIdOfRequest(actor, key),
  ...rest,
  as: (person) => createActing(person, key, rest),
});

const KEY = /^[\x21-\x7e]{1,255}$/;
const STRUCTURED = /^"((?:[\x20\x21\x23-\x5b\x5d-\x7e]|\\["\\])*)"$/;

/**
 * Parses the Idempotency-Key header. The key may be bare, or quoted as a structured-field string.
 * @throws IdempotencyKeyRequired, InvalidIdempotencyKey
 */
function parseIdempotencyKey(header: string | readonly string[] | undefined): string {
  if (header === undefined || header === '') throw edgeRejections.IdempotencyKeyRequired();
  if (typeof header !== 'string') throw edgeRejections.InvalidIdempotencyKey();
  const quoted = STRUCTURED.exec(header)?.[1];
  const key = quoted?.replace(/\\(["\\])/g, '$1') ?? header;
  if (!KEY.test(key)) throw edgeRejections.InvalidIdempotencyKey();
  return key;
}

/**
 * Matches an ETag that holds a log position, such as `"42"`. It also accepts `W/"42"` and `"42-gzip"`, because proxies
 * rewrite ETags that way when they compress a response.
 */
const POSITION_TAG = /^(?:W\/)?"(0|[1-9][0-9]{0,14})(?:-(?:gzip|br|zstd))?"$/;

/**
 * Parses If-Match to a log position. `*` means no condition. With several tags the highest position is used, because
 * the condition holds if any tag matches.
 * @throws InvalidPrecondition
 */
function parseIfMatch(header: string | undefined): number | undefined {
  if (header === undefined || header === '*') return undefined;
  const positions = header.split(',').flatMap((tag) => POSITION_TAG.exec(tag.trim())?.[1] ?? []);
  if (positions.length === 0) throw edgeRejections.InvalidPrecondition();
  return Math.max(...positions.map(Number));
}

const recordedPositions = new WeakMap<FastifyRequest, number>();

/** The log position of the latest command that a request has had recorded, if any. */
export const recordedPositionOf = (request: FastifyRequest): number | undefined => recordedPositions.get(request);

const actingParameter = createParamDecorator((_: unknown, context: ExecutionContext): Acting => {
  const request = context.switchToHttp().getRequest<FastifyRequest>();
  const caller = callerOf(request);
  const { actor = NOBODY, onBehalfOf } = caller;
  const ifPosition = parseIfMatch(request.headers['if-match']);
  const phone = phoneOf(request);
  return createActing(actor, parseIdempotencyKey(request.headers['idempotency-key']), {
    ...(onBehalfOf === undefined ? {} : { onBehalfOf }),
    ...(ifPosition === undefined ? {} : { ifPosition }),
    ...(isDryRun(request.headers[DRY_RUN_HEADER]) ? { dryRun: caller.viewer } : {}),
    ...(phone?.active && { phone }),
    onRecorded: (position) => void recordedPositions.set(request, position),
  });
});

export const Acting = (): ParameterDecorator => (target, name, index) => {
  describeRoute(target, name, { acting: true });
  // A command responds with 200, whether it is new or resent. @HttpCode on the route overrides this.
  const method = name && Object.getOwnPropertyDescriptor(target, name);
  if (method) HttpCode(HttpStatus.OK)(target, name, method);
  actingParameter()(target, name, index);
};
