// Content negotiation: at the same URL, browsers get a page and programs get data. The router picks the handler, so the
// guard and rate limit apply to both.
import { applyDecorators, Get, Post } from '@nestjs/common';
import { RouteConfig, RouteConstraints } from '@nestjs/platform-fastify';
import type { FastifyRequest } from 'fastify';
import { FORM, type FormKind } from './form-body.ts';
import { describeRoute } from '../openapi/metadata.ts';

/** Browsers send `text/html` in Accept; curl, scripts and feed readers do not. */
export const wantsPage = (accept: string | undefined): boolean => accept !== undefined && accept.includes('text/html');

export const asksForPage = ({ headers }: Pick<FastifyRequest, 'headers'>): boolean => wantsPage(headers.accept);

const PAGE = { representation: 'page' };

/** The Fastify route constraint that picks the page handler. If a path has no page, its data route is used. */
export const representation = {
  name: 'representation',
  storage() {
    const handlers = new Map<unknown, unknown>();
    return {
      get: (key: unknown) => handlers.get(key) ?? null,
      set: (key: unknown, handler: unknown) => void handlers.set(key, handler),
    };
  },
  validate() {},
  mustMatchWhenDerived: false,
  deriveConstraint: ({ headers }: { readonly headers: { readonly accept?: string } }): string | undefined =>
    wantsPage(headers.accept) ? 'page' : undefined,
};

const ForBrowsers: MethodDecorator = (target, name) => describeRoute(target, name, { forBrowsers: true });

/** Declares a page route, which can share its path with an API route. */
export const PageRoute = (path: string): MethodDecorator =>
  applyDecorators(Get(path), RouteConstraints(PAGE), ForBrowsers) as MethodDecorator;

/** Declares a route that receives a page's form. Use 'file' if the form can upload one. */
export const FormRoute = (path: string, kind: FormKind = 'fields'): MethodDecorator =>
  applyDecorators(Post(path), RouteConstraints(PAGE), RouteConfig({ [FORM]: kind }), ForBrowsers) as MethodDecorator;
