// Lists the API's routes by reading Nest's controllers.
import { RequestMethod, type INestApplication } from '@nestjs/common';
import { HTTP_CODE_METADATA, METHOD_METADATA, PATH_METADATA } from '@nestjs/common/constants.js';
import { MetadataScanner, ModulesContainer } from '@nestjs/core';
import { ACCESS, type Access } from '../auth/access.ts';
import { FEED_EVENT, PUBLISHED_EVENT } from '../feed/events.controller.ts';
import { ApiSchemas, type Schema } from './api-schemas.ts';
import { routeMetadata, type RouteMetadata } from './metadata.ts';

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

/** Every route, with pages and their forms. */
export function listRoutes(app: INestApplication): ApiRoute[] {
  const controllers = [...app.get(ModulesContainer).values()].flatMap((module) => [...module.controllers.values()]);
  return controllers.flatMap(({ metatype }) => (metatype ? listControllerRoutes(metatype) : []));
}

export const listApiRoutes = (app: INestApplication): ApiRoute[] =>
  listRoutes(app).filter(({ metadata }) => !metadata.forBrowsers);

/** The schema of one row of a list route. `route` uses Fastify's syntax: `/lots/:lot`. */
export function rowSchemaOf(app: INestApplication, route: string): Schema | undefined {
  const { answers } =
    listApiRoutes(app).find(({ method, path }) => method === 'get' && path === toOpenApiPath(route))?.metadata ?? {};
  if (!answers?.as.endsWith('page')) return undefined;
  if (answers.of === FEED_EVENT) return PUBLISHED_EVENT;
  return typeof answers.of === 'function' ? new ApiSchemas().schemaFromClass(answers.of) : answers.of;
}

export const toOpenApiPath = (path: string): string => path.replace(/:(\w+)/g, '{$1}');

function listControllerRoutes(controller: Function): ApiRoute[] {
  return new MetadataScanner().getAllMethodNames(controller.prototype).flatMap((name) => {
    const handler: () => unknown = controller.prototype[name];
    const method: RequestMethod | undefined = Reflect.getMetadata(METHOD_METADATA, handler);
    const metadata = routeMetadata(handler);
    if (method === undefined) return [];
    return {
      id: `${controller.name}.${name}`,
      method: RequestMethod[method].toLowerCase(),
      path: toOpenApiPath(`/${[controller, handler].flatMap(pathSegmentsOf).join('/')}`),
      status: Reflect.getMetadata(HTTP_CODE_METADATA, handler) ?? (method === RequestMethod.POST ? 201 : 200),
      metadata,
      access: Reflect.getMetadata(ACCESS, handler) ?? Reflect.getMetadata(ACCESS, controller),
    };
  });
}

const pathSegmentsOf = (target: object): string[] =>
  (Reflect.getMetadata(PATH_METADATA, target) as string).split('/').filter(Boolean);
