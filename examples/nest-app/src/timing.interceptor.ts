import { Injectable, type CallHandler, type ExecutionContext, type NestInterceptor } from '@nestjs/common';
import { isBiolithicRoute } from 'biolithic';
import { map, type Observable } from 'rxjs';

/** Wraps this application's answers, and says how long each took. */
@Injectable()
export class TimingInterceptor implements NestInterceptor {
  intercept(context: ExecutionContext, next: CallHandler): Observable<unknown> {
    // An interceptor that changes Biolithic's answers would break its pages and its API.
    if (isBiolithicRoute(context)) return next.handle();
    const start = performance.now();
    return next.handle().pipe(map((data: unknown) => ({ data, ms: Math.round(performance.now() - start) })));
  }
}
