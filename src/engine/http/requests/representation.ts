// One address, two answers: browsers get a page, programs the data. The router picks the handler, so that guard and rate limit hold for both.
import { applyDecorators, Get, Post } from '@nestjs/common';
import { RouteConfig, RouteConstraints } from '@nestjs/platform-fastify';
import type { FastifyRequest } from 'fastify';
import { FORM, type FormKind } from './form-body.ts';
import { describeRoute } from '../openapi/metadata.ts';

/** Browsers name `text/html`; curl, scripts and feeds do not. */
export const wantsPage = (accept: string | undefined): boolean => accept !== undefined && accept.includes('text/html');

export const asksForPage = ({ headers }: Pick<FastifyRequest, 'headers'>): boolean => wantsPage(headers.accept);

const PAGE = { representation: 'page' };

/** Fastify's router asks it which handler to take. Where a path has no page, its data is answered. */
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

/** The route answers browsers, beside the one that answers programs. */
export const PageRoute = (path: string): MethodDecorator =>
  applyDecorators(Get(path), RouteConstraints(PAGE), ForBrowsers) as MethodDecorator;

/** The route takes a page's form; `file`: one that may bring a file. */
export const FormRoute = (path: string, kind: FormKind = 'fields'): MethodDecorator =>
  applyDecorators(Post(path), RouteConstraints(PAGE), RouteConfig({ [FORM]: kind }), ForBrowsers) as MethodDecorator;
