// Content negotiation: at the same URL, browsers get a page and programs get data. The router picks the handler, so the
// guard and rate limit apply to both.
import type { IncomingMessage } from 'node:http';
import { applyDecorators, Get, Post } from '@nestjs/common';
import { RouteConfig, RouteConstraints } from '@nestjs/platform-fastify';
import { FORM, type FormKind } from './form-body.ts';
import { describeRoute } from '../openapi/metadata.ts';

/** Browsers send `text/html` in Accept; curl, scripts and feed readers do not. */
export const wantsPage = (accept: string | undefined): boolean => accept !== undefined && accept.includes('text/html');

/** The User-Agents that fetch a link to show a preview of it. Signal calls itself WhatsApp, and iMessage Facebook. */
const LINK_PREVIEWER =
  /facebookexternalhit|Facebot|Twitterbot|WhatsApp\/|TelegramBot|Slackbot-LinkExpanding|Discordbot|LinkedInBot|Mastodon\/|Bluesky Cardyb|SkypeUriPreview|Mattermost-Bot|Synapse \(bot|Viber|redditbot|Pinterestbot|Iframely|Embedly/i;

type Request = Pick<IncomingMessage, 'method' | 'headers'>;

/** Link previewers want the page, but many of them accept anything. */
const isLinkPreviewer = ({ method, headers: { accept = '*/*', 'user-agent': agent = '' } }: Request): boolean =>
  (method === 'GET' || method === 'HEAD') && accept.startsWith('*/*') && LINK_PREVIEWER.test(agent);

export const asksForPage = (request: Request): boolean => wantsPage(request.headers.accept) || isLinkPreviewer(request);

/** The `Vary` header of a URL that has both a page and data. */
export const NEGOTIATED_BY = 'accept, authorization, cookie, user-agent';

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
  deriveConstraint: (request: Request): string | undefined => (asksForPage(request) ? 'page' : undefined),
};

const ForBrowsers: MethodDecorator = (target, name) => describeRoute(target, name, { forBrowsers: true });

/** Declares a page route, which can share its path with an API route. */
export const PageRoute = (path: string): MethodDecorator =>
  applyDecorators(Get(path), RouteConstraints(PAGE), ForBrowsers);

/** Declares a route that receives a page's form. Use 'file' if the form can upload one. */
export const FormRoute = (path: string, kind: FormKind = 'fields'): MethodDecorator =>
  applyDecorators(Post(path), RouteConstraints(PAGE), RouteConfig({ [FORM]: kind }), ForBrowsers);
