// Puts every request that carries a file through the upload queue, after the access guard has run.
import { Readable } from 'node:stream';
import { Injectable, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { catchError, finalize, type Observable } from 'rxjs';
import { Rejection } from '#kernel';
import { callerOf } from '../auth/caller.ts';
import { UploadGate } from './upload-gate.ts';
import { UploadQueue } from './upload-queue.ts';

@Injectable()
export class AdmitsUpload implements NestInterceptor {
  constructor(private readonly queue: UploadQueue) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    if (!(request.body instanceof Readable)) return next.handle();
    const person = callerOf(request).identity?.person;
    const length = request.headers['content-length'];
    const upload = {
      sender: person ?? request.ip,
      isVisitor: person === undefined,
      length: length === undefined ? undefined : Number(length),
      kind: context.getClass(),
    };
    const gate = new UploadGate(this.queue, upload, request.body);
    request.body = gate;
    return next.handle().pipe(
      // The route only sees that its file broke off. The gate knows why.
      catchError((error: unknown) => {
        throw gate.errored instanceof Rejection ? gate.errored : error;
      }),
      finalize(() => gate.discardRest()),
    );
  }
}
