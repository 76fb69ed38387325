// Routes of pages. A page is a method that takes a visit; a form names the page that shows it again when it is refused.
//
//   @Controller()
//   export class ProposalPages {
//     @Page('proposals/:proposal')
//     async proposal(@Visiting() visit: Visit): Promise<Html> { … return this.pages.show(visit, { title, section: 'decisions', main }); }
//
//     @Form('proposals/:proposal/ballot', 'proposal')
//     vote(@Command(CastBallot) command: CastBallot, @Acting() acting: Acting): Promise<SeeOther> {
//       return this.forms.carryOut(command, acting, `/proposals/${command.proposal}`);
//     }
//   }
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
import { FormRoute, PageRoute, Public, ReadsForm, rejectionOf, type Html } from '#http';
import type { Visit } from './visit.ts';
import { Visits } from './visits.ts';

@Injectable()
class BeginVisit implements PipeTransform<FastifyRequest, Promise<Visit>> {
  constructor(private readonly visits: Visits) {}

  transform(request: FastifyRequest): Promise<Visit> {
    return this.visits.begin(request);
  }
}

const requested = createParamDecorator((_: unknown, context: ExecutionContext) =>
  context.switchToHttp().getRequest<FastifyRequest>(),
);

export const Visiting = (): ParameterDecorator => requested(BeginVisit);

/** A page is open to everybody: what it shows depends on who looks. */
export const Page = (path: string): MethodDecorator => applyDecorators(PageRoute(path), Public()) as MethodDecorator;

const SHOWN_AGAIN = 'biolithic:shown-again';

type PageMethod = (visit: Visit) => Promise<Html>;

/** A refused form comes back on its page, with what was typed and what to mend. */
@Injectable()
class ShowAgain implements NestInterceptor {
  constructor(
    private readonly visits: Visits,
    private readonly modules: ModuleRef,
    private readonly reflector: Reflector,
  ) {}

  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    return next.handle().pipe(catchError((error: unknown) => from(this.again(error, context))));
  }

  private async again(error: unknown, context: ExecutionContext): Promise<Html> {
    const rejection = rejectionOf(error);
    if (!rejection || rejection.status >= 500) throw error;
    const page = this.reflector.get<string>(SHOWN_AGAIN, context.getHandler());
    const controller = this.modules.get<Record<string, PageMethod>>(context.getClass(), { strict: false });
    const shown = controller[page] as PageMethod;
    const visit = await this.visits.begin(this.at(context, shown), rejection);
    return shown.call(controller, visit);
  }

  /** The request as if it had asked for the page: links on it lead to its own address, not to the form's. */
  private at(context: ExecutionContext, page: PageMethod): FastifyRequest {
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    const params = request.params as Readonly<Record<string, string>>;
    const pattern = [context.getClass(), page]
      .map((of) => this.reflector.get<string | undefined>('path', of) ?? '')
      .join('/');
    const parts = pattern.split('/').map((part) => (part.startsWith(':') ? params[part.slice(1)] : part));
    return Object.create(request, { url: { value: `/${parts.filter(Boolean).join('/')}` } }) as FastifyRequest;
  }
}

/** @param page name of the controller's method that shows the form */
export const Form = (path: string, page: string): MethodDecorator =>
  applyDecorators(FormRoute(path), SetMetadata(SHOWN_AGAIN, page), UseInterceptors(ShowAgain)) as MethodDecorator;

/** A form of the type `multipart/form-data`, whose last field is a file: the method has it by `@SentFile()`. */
export const FileForm = (path: string, page: string): MethodDecorator =>
  applyDecorators(
    FormRoute(path, 'file'),
    SetMetadata(SHOWN_AGAIN, page),
    UseInterceptors(ShowAgain, ReadsForm),
  ) as MethodDecorator;
