import type { FastifyRequest } from 'fastify';
import { malformedField, pinFieldOf } from '#http';

/** Reads the PIN that somebody has chosen, and typed twice. @throws Rejection MalformedRequest */
export function readNewPin(request: FastifyRequest): string {
  const pin = pinFieldOf(request, 'new-pin') ?? '';
  if (!/^\d{4,8}$/.test(pin)) throw malformedField('new-pin', 'a PIN has 4 to 8 digits', 'pin');
  if (pin !== pinFieldOf(request, 'new-pin-again'))
    throw malformedField('new-pin-again', 'the two PINs differ', 'samePin');
  return pin;
}
