// The exception filter, which turns every thrown error into a problem response or an error page.
import { Catch, type ArgumentsHost, type ExceptionFilter } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import type { Rejection } from '#kernel';
import { hideScreenLink } from '../auth/access-keys.ts';
import { DryRunFinished } from '../commands/dry-run.ts';
import { prepareHtmlReply, prepareRedirectReply, SeeOther, type BrowserPages } from '../responses/pages.ts';
import { askToRetry, INTERNAL_ERROR, noteProblem, rejectionOf, sendProblem, type OnProblem } from './problem.ts';
import { edgeRejections } from './rejections.ts';
import { isBrowserDownload } from '../requests/extension.ts';
import { asksForPage } from '../requests/representation.ts';

/** The method and path of every route, used to distinguish a 405 from a 404. */
export type Routes = readonly { readonly method: string; readonly pattern: RegExp }[];

@Catch()
export class ProblemFilter implements ExceptionFilter {
  constructor(
    private readonly onProblem: OnProblem,
    private readonly routes: Routes,
    private readonly pages: BrowserPages | undefined,
    private readonly hintFor: (rejection: Rejection, request: FastifyRequest) => string | undefined,
  ) {}

  catch(error: unknown, host: ArgumentsHost): void {
    const http = host.switchToHttp();
    const request = http.getRequest<FastifyRequest>();
    const reply = http.getResponse<FastifyReply>();
    if (error instanceof DryRunFinished) return error.send(reply);
    // A download that fails before its first byte has set its headers already.
    void reply.removeHeader('content-encoding').removeHeader('content-disposition');
    // The guard has not run if there is no such route.
    hideScreenLink(request);
    const refusal = this.detectWrongMethod(error, request, reply);
    const pages = asksForPage(request) || isBrowserDownload(request.raw) ? this.pages : undefined;
    if (pages) return void this.sendErrorPage(pages, refusal, request, reply);
    const rejection = rejectionOf(refusal);
    sendProblem(refusal, request, reply, this.onProblem, rejection && this.hintFor(rejection, request));
  }

  /** Turns a 404 into a 405 if the path exists with another method. */
  private detectWrongMethod(error: unknown, request: FastifyRequest, reply: FastifyReply): unknown {
    if (rejectionOf(error)?.name !== 'NoSuchRoute') return error;
    const path = request.url.replace(/\?.*/s, '');
    const methods = this.routes.filter(({ pattern }) => pattern.test(path)).map(({ method }) => method);
    if (methods.length === 0) return error;
    const allowed = [...new Set(methods)];
    void reply.header('allow', allowed.join(', '));
    return edgeRejections.MethodNotAllowed({ allowed });
  }

  /** Shows the refusal as a page. If that fails, sends it as JSON. */
  private async sendErrorPage(
    pages: BrowserPages,
    error: unknown,
    request: FastifyRequest,
    reply: FastifyReply,
  ): Promise<void> {
    try {
      const page = await pages.refused(request, rejectionOf(error) ?? INTERNAL_ERROR);
      askToRetry(request, reply, noteProblem(error, request, this.onProblem));
      if (reply.sent) return;
      void reply.send(page instanceof SeeOther ? prepareRedirectReply(reply, page) : prepareHtmlReply(reply, page));
    } catch {
      sendProblem(error, request, reply, this.onProblem);
    }
  }
}
