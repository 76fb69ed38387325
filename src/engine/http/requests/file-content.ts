// File uploads: streamed bodies of any media type.
import type { Readable } from 'node:stream';
import { applyDecorators, createParamDecorator, UseInterceptors, type ExecutionContext } from '@nestjs/common';
import { RouteConfig } from '@nestjs/platform-fastify';
import type { FastifyRequest } from 'fastify';
import { describeRoute } from '../openapi/metadata.ts';
import { AdmitsUpload } from './upload-admission.ts';
import { UploadGate } from './upload-gate.ts';

export interface FileContent {
  /** The Content-Type in lower case, without parameters. */
  readonly mediaType: string;
  /** The Content-Type's parameter. A form gives none. */
  readonly charset?: string | undefined;
  /** The file's name on the sender's device. Only a form gives one. */
  readonly name?: string;
  /** The unread stream. The reader must enforce a size limit: `blobs.put(content, limit)`. */
  readonly content: Readable;
  /** Takes the upload out of the queue for memory. Only for a reader that keeps none of it there. */
  readonly leaveQueue: () => void;
}

/** Describes a file that arrives in the request body `payload`. */
export const fileIn = (payload: Readable, mediaType: string, content = payload): FileContent => ({
  mediaType,
  content,
  leaveQueue: () => {
    if (payload instanceof UploadGate) payload.release();
  },
});

/** Key in Fastify's route config that lets a body through unparsed. */
export const FILE = 'file';

const DescribedAsFile: MethodDecorator = (target, name) => describeRoute(target, name, { takesFile: true });

/** The route takes a file as its body. */
export const TakesFile = (): MethodDecorator =>
  applyDecorators(RouteConfig({ [FILE]: true }), DescribedAsFile, UseInterceptors(AdmitsUpload));

/** Key in Fastify's route config that lets a multipart form through as well. */
export const ANY_FORM = 'anyForm';

/** For a route that ignores its body, and so accepts a form in either encoding. */
export const IgnoresBody = (): MethodDecorator =>
  applyDecorators(DescribedAsFile, RouteConfig({ [FILE]: true, [ANY_FORM]: true }));

/** Allows dry runs on an upload route. The route itself must ensure that a dry run changes nothing. */
export const TriesFile = (): MethodDecorator => (target, name) => describeRoute(target, name, { triesFile: true });

export const FileContent = createParamDecorator((_: unknown, context: ExecutionContext): FileContent => {
  const request = context.switchToHttp().getRequest<FastifyRequest>();
  const [mediaType = '', ...parameters] = (request.headers['content-type'] ?? 'application/octet-stream').split(';');
  const payload = (request.body as Readable | undefined) ?? request.raw;
  const charset = /\bcharset="?([^\s";]+)/i.exec(parameters.join(';'))?.[1];
  return { ...fileIn(payload, mediaType.trim().toLowerCase()), charset };
});
