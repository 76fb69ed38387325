// Lists the API's routes by reading Nest's controllers.
import { RequestMethod, type Abstract, type Type } from '@nestjs/common';
import { HTTP_CODE_METADATA, METHOD_METADATA } from '@nestjs/common/constants.js';
import { ModulesContainer } from '@nestjs/core';
import { ACCESS, type Access } from '../auth/access.ts';
import { FEED_EVENT, PUBLISHED_EVENT } from '../feed/events.controller.ts';
import { isOwnController, listHandlers } from '../own-routes.ts';
import { ApiSchemas, type Schema } from './api-schemas.ts';
import { routeMetadata, type RouteMetadata } from './metadata.ts';

/** An application, or a `ModuleRef`. */
export interface Providers {
  get<T>(token: Type<T> | Abstract<T>, options: { strict: false }): T;
}

export interface ApiRoute {
  /** `Controller.method`. */
  readonly id: string;
  /** The HTTP method, in lower case. */
  readonly method: string;
  /** With parameters in braces: `/lots/{lot}`. */
  readonly path: string;
  /** The status of a success. */
  readonly status: number;
  readonly metadata: RouteMetadata;
  readonly access: Access | undefined;
}

/** Every route of ours, with pages and their forms. */
export function listRoutes(app: Providers): ApiRoute[] {
  const modules = [...app.get(ModulesContainer, { strict: false }).values()];
  return modules
    .flatMap(({ controllers }) => [...controllers.values()])
    .flatMap(({ metatype }) => (metatype && isOwnController(metatype) ? listControllerRoutes(metatype) : []));
}

export const listApiRoutes = (app: Providers): ApiRoute[] =>
  listRoutes(app).filter(({ metadata }) => !metadata.forBrowsers);

/** The schema of one row of a list route. `route` uses Fastify's syntax: `/lots/:lot`. */
export function rowSchemaOf(app: Providers, route: string): Schema | undefined {
  const { answers } =
    listApiRoutes(app).find(({ method, path }) => method === 'get' && path === toOpenApiPath(route))?.metadata ?? {};
  if (!answers?.as.endsWith('page')) return undefined;
  if (answers.of === FEED_EVENT) return PUBLISHED_EVENT;
  return typeof answers.of === 'function' ? new ApiSchemas().schemaFromClass(answers.of) : answers.of;
}

export const toOpenApiPath = (path: string): string => path.replace(/:(\w+)/g, '{$1}');

export function listControllerRoutes(controller: Function): ApiRoute[] {
  return listHandlers(controller).map(({ name, handler, path }) => {
    const method: RequestMethod = Reflect.getMetadata(METHOD_METADATA, handler);
    return {
      id: `${controller.name}.${name}`,
      method: RequestMethod[method].toLowerCase(),
      path: toOpenApiPath(path),
      status: Reflect.getMetadata(HTTP_CODE_METADATA, handler) ?? (method === RequestMethod.POST ? 201 : 200),
      metadata: routeMetadata(handler),
      access: Reflect.getMetadata(ACCESS, handler) ?? Reflect.getMetadata(ACCESS, controller),
    };
  });
}
