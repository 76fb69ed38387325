// Carries out a host's commands and reads. They are injected into their routes, because some rules live in guards and
// controllers.
import { Injectable } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { CommandHandler, QueryHandler, type ICommandHandler, type IQueryHandler } from '@nestjs/cqrs';
import type { InjectOptions } from 'fastify';
import { callAs, listApiRoutes, Refused, toProblem } from '#engine/http/opening';
import { edgeRejections, malformedField } from '#http';
import { defined, isUuid, type Rejection } from '#kernel';
import { AppServer } from '../engine/app-server.ts';
import { isReadRoute } from './callable-routes.ts';
import { Call, Read, type Sender, type Values } from './calls.ts';

const toRefused = (rejection: Rejection): Refused => new Refused(toProblem(rejection, 'unsent'));

const toText = (value: unknown): string => (value instanceof Date ? (value.toJSON() ?? '') : String(value));

/** Moves the path's parameters from the values into the URL. */
function fillPath(path: string, values: Values): { url: string; rest: Values } {
  const rest = { ...values };
  const url = path.replaceAll(/\{(\w+)\}/g, (_, name: string) => {
    const text = toText(rest[name] ?? '');
    // These would lead to another route.
    if (/^\.{0,2}$/.test(text)) throw toRefused(malformedField(name, `${name} is missing`));
    delete rest[name];
    return encodeURIComponent(text);
  });
  return { url, rest };
}

/** This is a mistake in the host's code, and no refusal that it could pass on. */
function assertIsPersonId(as: unknown, call: string): void {
  if (typeof as !== 'string' || !isUuid(as.toLowerCase()))
    throw new TypeError(`${call} needs a person’s id in "as", not ${JSON.stringify(as)}`);
}

@Injectable()
export class RouteCaller {
  constructor(private readonly server: AppServer) {}

  /** @throws Refused */
  async call(request: InjectOptions, { as, onBehalfOf }: Sender): Promise<unknown> {
    const response = await callAs(as?.toLowerCase(), (authorization) =>
      this.server.fastify.inject({
        ...request,
        headers: { ...request.headers, authorization, ...defined({ 'biolithic-on-behalf-of': onBehalfOf }) },
      }),
    );
    const type = String(response.headers['content-type']);
    if (type.startsWith('application/problem+json')) throw new Refused(response.json());
    if (response.statusCode < 300 && type.startsWith('application/json')) return response.json();
    throw new Error(
      `${request.url} was answered with ${response.statusCode} before it reached Biolithic. Your middleware or a Fastify hook must let it pass: it comes from 127.0.0.1.`,
    );
  }
}

@CommandHandler(Call)
export class CallHandler implements ICommandHandler<Call> {
  constructor(private readonly routes: RouteCaller) {}

  async execute({ route, values, sender, idempotencyKey, constructor }: Call): Promise<unknown> {
    assertIsPersonId(sender?.as, constructor.name);
    const [method, path] = route.split(' ') as ['POST' | 'PUT' | 'PATCH' | 'DELETE', string];
    const { url, rest } = fillPath(path, values);
    return this.routes.call({ method, url, payload: rest, headers: { 'idempotency-key': idempotencyKey } }, sender);
  }
}

@QueryHandler(Read)
export class ReadHandler implements IQueryHandler<Read> {
  private paths: ReadonlySet<string> | undefined;

  constructor(
    private readonly routes: RouteCaller,
    private readonly app: ModuleRef,
  ) {}

  async execute({ path, options: { as, onBehalfOf, ...values } }: Read): Promise<unknown> {
    this.paths ??= new Set(listApiRoutes(this.app).flatMap((route) => (isReadRoute(route) ? route.path : [])));
    if (!this.paths.has(path)) throw toRefused(edgeRejections.NoSuchRoute({ path }));
    if (as !== undefined) assertIsPersonId(as, `Read ${path}`);
    const { url, rest } = fillPath(path, values);
    const query = Object.fromEntries(Object.entries(defined(rest)).map(([name, value]) => [name, toText(value)]));
    return this.routes.call({ url, query }, { as, onBehalfOf });
  }
}
