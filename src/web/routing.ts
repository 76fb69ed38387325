// Decorators for page routes. A `@Page` method takes a `@Visiting()` visit and returns HTML.
// A `@Form` names the page method that shows it again if it is rejected: `@Form('proposals/:proposal/ballot',
// 'proposal')`.
import {
  applyDecorators,
  createParamDecorator,
  Injectable,
  SetMetadata,
  UseInterceptors,
  type CallHandler,
  type ExecutionContext,
  type NestInterceptor,
  type PipeTransform,
} from '@nestjs/common';
import { ModuleRef, Reflector } from '@nestjs/core';
import type { FastifyRequest } from 'fastify';
import { catchError, from, type Observable } from 'rxjs';
import { AdmitsUpload, FormRoute, Html, PageRoute, phoneOf, Public, ReadsForm, rejectionOf } from '#http';
import { unlessLagging } from '#runtime';
import { OVERTAKEN_NOTE } from './refused.tsx';
import type { Visit } from './visit.ts';
import { Visits } from './visits.ts';

@Injectable()
class BeginVisit implements PipeTransform<FastifyRequest, Promise<Visit>> {
  constructor(private readonly visits: Visits) {}

  transform(request: FastifyRequest): Promise<Visit> {
    return this.visits.begin(request);
  }
}

@Injectable()
class BeginVisitEvenWithoutViews implements PipeTransform<FastifyRequest, Promise<Visit>> {
  constructor(private readonly visits: Visits) {}

  transform(request: FastifyRequest): Promise<Visit> {
    return this.visits.beginEvenWithoutViews(request);
  }
}

const requestParam = createParamDecorator((_: unknown, context: ExecutionContext) =>
  context.switchToHttp().getRequest<FastifyRequest>(),
);

export const Visiting = (): ParameterDecorator => requestParam(BeginVisit);

/** For a page that must open while the views are being rebuilt. */
export const VisitingEvenWithoutViews = (): ParameterDecorator => requestParam(BeginVisitEvenWithoutViews);

/** Page routes are public. Each page decides what to show, depending on the viewer. */
export const Page = (path: string): MethodDecorator => applyDecorators(PageRoute(path), Public());

const SHOWN_AGAIN = 'biolithic:shown-again';

type PageMethod = (visit: Visit) => Promise<Html>;

/** Re-renders a rejected form's page, with the user's input and the errors. */
@Injectable()
class RejectedFormInterceptor implements NestInterceptor {
  constructor(
    private readonly visits: Visits,
    private readonly modules: ModuleRef,
    private readonly reflector: Reflector,
  ) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    const showRefusal = async (error: unknown): Promise<Html> => {
      const page = await unlessLagging(this.renderRejectedForm(error, context));
      // If the form's page has to wait for a view, the refusal gets a page of its own.
      if (!page) throw error;
      return page;
    };
    return next.handle().pipe(catchError((error: unknown) => from(showRefusal(error))));
  }

  private async renderRejectedForm(error: unknown, context: ExecutionContext): Promise<Html> {
    const rejection = rejectionOf(error);
    if (!rejection || rejection.status >= 500) throw error;
    // A shared phone asks for the PIN on a page of its own, which shows nothing that was typed.
    if (rejection.status === 401 && phoneOf(context.switchToHttp().getRequest())) throw error;
    const page = this.reflector.get<string>(SHOWN_AGAIN, context.getHandler());
    const controller = this.modules.get<Record<string, PageMethod>>(context.getClass(), { strict: false });
    const shown = controller[page] as PageMethod;
    const visit = await this.visits.begin(this.asPageRequest(context, shown), rejection);
    if (visit.refused?.overtakenBy === undefined) return shown.call(controller, visit);
    // The page may have gone with what the other person did, or have lost its form. Then the refusal gets its own.
    const again = await shown.call(controller, visit).catch((failure: unknown) => {
      throw rejectionOf(failure)?.status === 404 ? rejection : failure;
    });
    if (again instanceof Html && again.text.includes(`id="${OVERTAKEN_NOTE}"`)) return again;
    throw rejection;
  }

  /**
   * Copies the request, replacing the form's URL with the page's. Links on the re-rendered page then lead to the page,
   * not to the form's action.
   */
  private asPageRequest(context: ExecutionContext, page: PageMethod): FastifyRequest {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    const { params } = request;
    const pattern = [context.getClass(), page]
      .map((of) => this.reflector.get<string | undefined>('path', of) ?? '')
      .join('/');
    const parts = pattern.split('/').map((part) => (part.startsWith(':') ? params[part.slice(1)] : part));
    return Object.create(request, { url: { value: `/${parts.filter(Boolean).join('/')}` } }) as FastifyRequest;
  }
}

/** @param page the name of the controller method that shows the form */
export const Form = (path: string, page: string): MethodDecorator =>
  applyDecorators(FormRoute(path), SetMetadata(SHOWN_AGAIN, page), UseInterceptors(RejectedFormInterceptor));

/** A `multipart/form-data` form whose last field is a file. The method receives the file through `@SentFile()`. */
export const FileForm = (path: string, page: string): MethodDecorator =>
  applyDecorators(
    FormRoute(path, 'file'),
    SetMetadata(SHOWN_AGAIN, page),
    UseInterceptors(RejectedFormInterceptor, AdmitsUpload, ReadsForm),
  );
