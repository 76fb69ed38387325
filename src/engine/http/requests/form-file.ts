// Reads multipart forms, after the access guard has run. The fields come first, and the file is then passed on as a
// stream.
import { Readable } from 'node:stream';
import { Busboy, type BusboyHeaders, type BusboyInstance } from '@fastify/busboy';
import {
  createParamDecorator,
  Injectable,
  type CallHandler,
  type ExecutionContext,
  type NestInterceptor,
} from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { from, switchMap, type Observable } from 'rxjs';
import { callerOf } from '../auth/caller.ts';
import { fileIn, type FileContent } from './file-content.ts';
import { applyFormToRequest } from './form-body.ts';
import { edgeRejections, malformedField } from '../problems/rejections.ts';
import { isByAnother, rejectAuthor } from '../auth/shared-phone.ts';

const SENT = Symbol('sent');
type Sending = FastifyRequest & { [SENT]?: FileContent };

const LIMITS = { fields: 2_000, files: 1, parts: 2_001 };

/**
 * How long a form's fields may be in all. A form with several steps passes an uploaded file on to the next step in a
 * hidden field, but none of those is open to visitors.
 */
const fieldsLimitOf = (request: FastifyRequest): number => (callerOf(request).identity ? 16 * 1024 * 1024 : 64 * 1024);

function createMultipartParser({ headers }: FastifyRequest, fieldSize: number): BusboyInstance {
  try {
    return new Busboy({ headers: headers as BusboyHeaders, limits: { ...LIMITS, fieldSize } });
  } catch {
    throw malformedField('content-type', 'multipart/form-data needs a valid boundary');
  }
}

/** Resolves when the file begins, or at the end of a form that has no file. */
function readUntilFile(request: FastifyRequest, payload: Readable): Promise<FileContent | undefined> {
  const limit = fieldsLimitOf(request);
  const form = createMultipartParser(request, limit);
  let length = 0;
  const entries: (readonly [string, string])[] = [];
  return new Promise((resolve, reject) => {
    const settle = (file?: FileContent): void => {
      try {
        request.body = applyFormToRequest(request, entries);
        resolve(file);
      } catch (error) {
        reject(error);
      }
    };
    form.on('field', (name, value, _isNameCut, isCut) => {
      length += name.length + value.length;
      if (isCut || length > limit) reject(edgeRejections.TooLarge({ limit }));
      else entries.push([name, value]);
    });
    form.on('file', (_field, content, name, _encoding, mediaType) => {
      // If the upload breaks off, fail the file's stream too. The route may not be reading it yet.
      content.on('error', () => {});
      form.on('error', (error) => content.destroy(error as Error));
      settle({ ...fileIn(payload, mediaType, content), name });
    });
    form.on('finish', () => settle());
    form.on('error', () => reject(edgeRejections.UnsupportedMediaType()));
    payload.on('error', (error) => form.destroy(error));
    payload.pipe(form);
  });
}

@Injectable()
export class ReadsForm implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const request = context.switchToHttp().getRequest<Sending>();
    // A form without a file may arrive as plain fields.
    if (!(request.body instanceof Readable)) return next.handle();
    const reading = readUntilFile(request, request.body).then((file) => {
      if (isByAnother(request, callerOf(request).identity?.person, true)) throw rejectAuthor(request);
      if (file) request[SENT] = file;
    });
    return from(reading).pipe(switchMap(() => next.handle()));
  }
}

/** Injects the form's uploaded file, or undefined if it has none. */
export const SentFile = createParamDecorator(
  (_: unknown, context: ExecutionContext): FileContent | undefined =>
    context.switchToHttp().getRequest<Sending>()[SENT],
);
