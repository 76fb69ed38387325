// Access rules for a host's own routes. Only a route that has one is checked.
import {
  applyDecorators,
  createParamDecorator,
  Injectable,
  UseGuards,
  type CanActivate,
  type ExecutionContext,
} from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { RouteSettings } from '../hooks.ts';
import { rejectionOf, setRefusalHeaders, toProblem } from '../problems/problem.ts';
import { Refused } from '../problems/refused.ts';
import * as access from './access.ts';
import { CALLER } from './caller.ts';
import { AccessGuard } from './guard.ts';

@Injectable()
class HostRouteGuard implements CanActivate {
  constructor(
    private readonly guard: AccessGuard,
    private readonly settings: RouteSettings,
  ) {}

  async canActivate(context: ExecutionContext): Promise<boolean> {
    if (context.getType() !== 'http') throw new Error('@ForRoles and @ForLinkedPersons work on HTTP routes only');
    try {
      // Our hooks do not run here. A wrong clock or an unfinished restore would bring back access that has ended.
      this.settings.clockGate?.assertNoDoubt();
      await this.settings.heldUntil;
      return await this.guard.admitPerson(context);
    } catch (error) {
      const rejection = rejectionOf(error);
      if (!rejection) throw error;
      const request = context.switchToHttp().getRequest<FastifyRequest>();
      setRefusalHeaders(request, context.switchToHttp().getResponse<FastifyReply>(), rejection);
      throw new Refused(toProblem(rejection, request.id));
    }
  }
}

export const ForRoles = (...roles: readonly string[]) =>
  applyDecorators(access.ForRoles(...roles), UseGuards(HostRouteGuard));

export const ForLinkedPersons = () => applyDecorators(access.ForLinkedPersons(), UseGuards(HostRouteGuard));

/** Gives only the promised part of the viewer. */
export const Viewing = createParamDecorator((_: unknown, context: ExecutionContext) => {
  const caller = context.switchToHttp().getRequest<FastifyRequest>()[CALLER];
  const route = `${context.getClass().name}.${context.getHandler().name}`;
  if (!caller) throw new Error(`@Viewing() needs @ForRoles or @ForLinkedPersons on ${route}`);
  const { person, member, roles, parties } = caller.viewer;
  return { person, member, roles, parties };
});
