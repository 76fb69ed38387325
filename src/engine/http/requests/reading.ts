// Query parameters for reads: `asOf`, `waitFor`, filters and paging.
import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import { Type } from 'class-transformer';
import { IsInt, isISO8601, IsString, Max, MaxLength, Min } from 'class-validator';
import type { FastifyInstance, FastifyRequest } from 'fastify';
import { boundsOfDay, INSTANT, instantOf, msOf } from '#kernel';
import type { ReadAt } from '#runtime';
import { callerOf } from '../auth/caller.ts';
import { isForbiddenName } from './body.ts';
import { describeRoute, routeMetadata } from '../openapi/metadata.ts';
import { edgeRejections, malformedField } from '../problems/rejections.ts';
import { createValidationPipe } from './validation.ts';
import { Doc, Optional } from '#validation';

export interface Reading extends ReadAt {
  /** The position to read as of. Omitted for the present. */
  readonly asOf?: number;
  /** The time that was asked for, in milliseconds, if `asOf` was given as a day or a time. */
  readonly time?: number;
  /** Position that the view must have reached. */
  readonly waitFor?: number;
}

/** Query properties of every list; filters extend it. */
export class Paging {
  @Doc('The `next` value from the previous page.')
  @Optional()
  @IsString()
  @MaxLength(1024)
  readonly cursor?: string;

  @Doc('The maximum number of rows per page.')
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(1)
  @Max(500)
  readonly limit?: number;
}

const POSITION = /^(0|[1-9][0-9]{0,14})$/;
export const DAY = /^[1-9]\d{3}-\d{2}-\d{2}$/;
/** A `+` that was not escaped in a query string arrives as a space. */
const LOST_PLUS = / (?=\d{2}:\d{2}$)/;
const WITHOUT_SECONDS = /T\d{2}:\d{2}(?=[Z+-])/;

export const mendTimestamp = (text: string): string => text.replace(LOST_PLUS, '+').replace(WITHOUT_SECONDS, '$&:00');

/** The log and the clock, as needed to convert `asOf` from a time to a position. */
export interface Timeline {
  positionAt(time: number): number;
  now(): number;
  /** The community's time zone, or UTC before it is founded. */
  timeZone(): string;
}

const TIMELINE = Symbol('timeline');

declare module 'fastify' {
  interface FastifyInstance {
    [TIMELINE]: Timeline;
  }
}

/** Registers the timeline that a Fastify server's routes use to convert `asOf` times to log positions. */
export const setTimeline = (server: FastifyInstance, timeline: Timeline): void =>
  void server.decorate(TIMELINE, timeline);

export function parsePosition(text: unknown): number | undefined {
  return typeof text === 'string' && POSITION.test(text) ? Number(text) : undefined;
}

function parseAsOf(text: unknown, timeline: Timeline): Reading {
  const position = parsePosition(text);
  if (position !== undefined) return { asOf: position };
  if (typeof text !== 'string') throw edgeRejections.InvalidAsOf();
  const time = parseAsOfTime(mendTimestamp(text), timeline);
  return { asOf: timeline.positionAt(time), time };
}

/** A date without a time means the end of that day in the community's time zone. Today's date means now. */
function parseAsOfTime(asOf: string, timeline: Timeline): number {
  const isDay = DAY.test(asOf);
  if (!(isDay || INSTANT.test(asOf)) || !isISO8601(asOf, { strict: true })) throw edgeRejections.InvalidAsOf();
  const day = isDay ? boundsOfDay(asOf, timeline.timeZone()) : undefined;
  const start = day?.start ?? msOf(asOf);
  if (start > timeline.now()) throw edgeRejections.InstantInFuture({ asOf, now: instantOf(timeline.now()) });
  return day ? Math.min(day.end - 1, timeline.now()) : start;
}

const unknownPropertyError = (name: string): Error =>
  malformedField(name, `property ${name} should not exist`, 'whitelistValidation');

/** Parses a request's `asOf` and `waitFor`. @throws Rejection InvalidAsOf, InstantInFuture, InvalidWaitFor */
export function parseReading(request: FastifyRequest): Reading {
  const { query } = request;
  const past = query['asOf'] === undefined ? {} : parseAsOf(query['asOf'], request.server[TIMELINE]);
  if (query['waitFor'] === undefined) return past;
  const waitFor = parsePosition(query['waitFor']);
  if (waitFor === undefined) throw edgeRejections.InvalidWaitFor();
  return { ...past, waitFor };
}

const readingParameter = createParamDecorator((_: unknown, context: ExecutionContext): Reading => {
  const request = context.switchToHttp().getRequest<FastifyRequest>();
  if (!routeMetadata(context.getHandler()).listing) {
    for (const name in request.query) if (name !== 'asOf' && name !== 'waitFor') throw unknownPropertyError(name);
  }
  const reading = parseReading(request);
  return reading.asOf === undefined ? reading : { ...reading, reader: callerOf(request).viewer };
});

export const Reading = (): ParameterDecorator => (target, name, index) => {
  describeRoute(target, name, { reading: true });
  readingParameter()(target, name, index);
};

const listingParameter = createParamDecorator((_: unknown, context: ExecutionContext): object => {
  const { query } = context.switchToHttp().getRequest<FastifyRequest>();
  // Refuse names such as `constructor` here. Nest's validation pipe would silently drop some of them, and accept others
  // as known properties.
  const forbidden = Object.keys(query).find(isForbiddenName);
  if (forbidden !== undefined) throw unknownPropertyError(forbidden);
  if (!routeMetadata(context.getHandler()).reading) return query;
  const { asOf: _asOf, waitFor: _waitFor, ...rest } = query;
  return rest;
});

/** Injects the query, without `asOf` and `waitFor`, as a validated instance of the class. */
export const Listing =
  (of: new () => object = Paging): ParameterDecorator =>
  (target, name, index) => {
    describeRoute(target, name, { listing: of });
    listingParameter(createValidationPipe(of))(target, name, index);
  };

const ID = /^[A-Za-z0-9][A-Za-z0-9._:-]{0,127}$/;

const pathIdParameter = createParamDecorator((name: string, context: ExecutionContext): string => {
  const id = context.switchToHttp().getRequest<FastifyRequest>().params[name];
  if (id === undefined || !ID.test(id)) {
    throw edgeRejections.MalformedRequest({
      problems: [
        {
          property: name,
          problem: `${name} must be an id of up to 128 letters, digits, dots, underscores, colons and hyphens`,
        },
      ],
    });
  }
  return id;
});

/**
 * Injects a path parameter of a read route: 1 to 128 letters, digits, `.`, `_`, `:` or `-`. Pass a description unless
 * api-terms.ts already describes the name.
 */
export const PathId =
  (parameter: string, description?: string): ParameterDecorator =>
  (target, name, index) => {
    describeRoute(target, name, { pathIds: { [parameter]: description } });
    pathIdParameter(parameter)(target, name, index);
  };
