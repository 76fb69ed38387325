// File uploads: streamed bodies of any media type.
import type { Readable } from 'node:stream';
import { applyDecorators, createParamDecorator, type ExecutionContext } from '@nestjs/common';
import { RouteConfig } from '@nestjs/platform-fastify';
import type { FastifyRequest } from 'fastify';
import { describeRoute } from '../openapi/metadata.ts';

export interface FileContent {
  /** The Content-Type in lower case, without parameters. */
  readonly mediaType: string;
  /** The unread stream. The reader must enforce a size limit: `blobs.put(content, limit)`. */
  readonly content: Readable;
}

/** Key in Fastify's route config that lets a body through unparsed. */
export const FILE = 'file';

/** The route takes a file as its body. */
export const TakesFile = (): MethodDecorator =>
  applyDecorators(RouteConfig({ [FILE]: true }), ((target, name) => {
    describeRoute(target, name, { takesFile: true });
  }) as MethodDecorator);

/** Key in Fastify's route config that lets a multipart form through as well. */
export const ANY_FORM = 'anyForm';

/** For a route that ignores its body, and so accepts a form in either encoding. */
export const IgnoresBody = (): MethodDecorator =>
  applyDecorators(TakesFile(), RouteConfig({ [FILE]: true, [ANY_FORM]: true }));

/** Allows dry runs on an upload route. The route itself must ensure that a dry run changes nothing. */
export const TriesFile = (): MethodDecorator => (target, name) => describeRoute(target, name, { triesFile: true });

export const FileContent = createParamDecorator((_: unknown, context: ExecutionContext): FileContent => {
  const request = context.switchToHttp().getRequest<FastifyRequest>();
  const mediaType = (request.headers['content-type'] ?? 'application/octet-stream').split(';', 1)[0] as string;
  return { mediaType: mediaType.trim().toLowerCase(), content: (request.body as Readable | undefined) ?? request.raw };
});
