import type { FastifyRequest } from 'fastify';
import { edgeRejections, pinFieldOf } from '#http';

/** Reads the PIN that somebody has chosen, and typed twice. @throws Rejection MalformedRequest */
export function readNewPin(request: FastifyRequest): string {
  const pin = pinFieldOf(request, 'new-pin') ?? '';
  if (!/^\d{4,8}$/.test(pin))
    throw edgeRejections.MalformedRequest({
      problems: [{ property: 'new-pin', code: 'pin', problem: 'a PIN has 4 to 8 digits' }],
    });
  if (pin !== pinFieldOf(request, 'new-pin-again'))
    throw edgeRejections.MalformedRequest({
      problems: [{ property: 'new-pin-again', code: 'samePin', problem: 'the two PINs differ' }],
    });
  return pin;
}
