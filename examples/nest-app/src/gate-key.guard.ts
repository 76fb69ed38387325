import { Injectable, type CanActivate, type ExecutionContext } from '@nestjs/common';
import { Reflector } from '@nestjs/core';
import { isBiolithicRoute } from 'biolithic';

export const NeedsNoGateKey = Reflector.createDecorator<void, true>({ transform: () => true });

/** Closes this application's own routes, unless a request has the key in GATE_KEY. */
@Injectable()
export class GateKeyGuard implements CanActivate {
  constructor(private readonly reflector: Reflector) {}

  canActivate(context: ExecutionContext): boolean {
    // A global guard runs on Biolithic's routes too, which have access rules of their own.
    if (isBiolithicRoute(context) || this.reflector.get(NeedsNoGateKey, context.getHandler())) return true;
    const key = process.env.GATE_KEY;
    return Boolean(key) && context.switchToHttp().getRequest().headers['gate-key'] === key;
  }
}
