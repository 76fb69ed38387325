// Tells Biolithic's routes from those of a host, which is an application that imports it.
import {
  Catch,
  UseFilters,
  VERSION_NEUTRAL,
  type ArgumentsHost,
  type ExceptionFilter,
  type ExecutionContext,
  type Type,
} from '@nestjs/common';
import { PATH_METADATA, VERSION_METADATA } from '@nestjs/common/constants.js';
import { MetadataScanner } from '@nestjs/core';
import { FASTIFY_ROUTE_CONFIG_METADATA } from '@nestjs/platform-fastify/constants.js';
import type { FastifyRequest } from 'fastify';

/** In the config of each of our routes: its path, without the host's global prefix. */
export const OWN_PATH = Symbol('own path');
/** On the Fastify instance that has our routes: their exception filter. */
export const PROBLEM_FILTER = Symbol('problem filter');

declare module 'fastify' {
  interface FastifyContextConfig {
    readonly [OWN_PATH]?: string;
  }

  interface FastifyInstance {
    [PROBLEM_FILTER]: ExceptionFilter;
  }
}

/** What `@ApiExcludeController()` of @nestjs/swagger sets. */
const SWAGGER_EXCLUDES = 'swagger/apiExcludeController';

/** All applications in a process share the controllers' classes, so the request leads to the right filter. */
@Catch()
class ServerFilter implements ExceptionFilter {
  catch(error: unknown, host: ArgumentsHost): void {
    host.switchToHttp().getRequest<FastifyRequest>().server[PROBLEM_FILTER].catch(error, host);
  }
}

export const ownFilter: ExceptionFilter = new ServerFilter();

const own = new WeakSet<object>();

export const isOwnController = (controller: object): boolean => own.has(controller);

/** Whether the handler is one of Biolithic's. A host's global guards and interceptors should let those pass. */
export const isBiolithicRoute = (context: ExecutionContext): boolean => own.has(context.getClass());

/** The methods that are routes, each with its path in Fastify's syntax: `/lots/:lot`. */
export function listHandlers(controller: Function): { name: string; handler: () => unknown; path: string }[] {
  const segmentsOf = (target: object): string[] => Reflect.getMetadata(PATH_METADATA, target).split('/');
  return new MetadataScanner()
    .getAllMethodNames(controller.prototype)
    .filter((name) => Reflect.hasMetadata(PATH_METADATA, controller.prototype[name]))
    .map((name) => {
      const handler = controller.prototype[name];
      return { name, handler, path: `/${[controller, handler].flatMap(segmentsOf).filter(Boolean).join('/')}` };
    });
}

/** Marks controllers as ours. A host's filters, prefix, versions and Swagger document then leave them alone. */
export function ownControllers(controllers: readonly Type[]): Type[] {
  for (const controller of controllers) {
    own.add(controller);
    UseFilters(ownFilter)(controller);
    Reflect.defineMetadata(VERSION_METADATA, VERSION_NEUTRAL, controller);
    Reflect.defineMetadata(SWAGGER_EXCLUDES, [true], controller);
    for (const { handler, path } of listHandlers(controller)) {
      const config = Reflect.getMetadata(FASTIFY_ROUTE_CONFIG_METADATA, handler);
      Reflect.defineMetadata(FASTIFY_ROUTE_CONFIG_METADATA, { ...config, [OWN_PATH]: path }, handler);
    }
  }
  return [...controllers];
}
