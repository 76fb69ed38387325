// The `@Command` parameter, which merges the body and the path parameters into one validated command.
import { createParamDecorator, type ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { describeRoute } from '../openapi/metadata.ts';
import { malformedField } from '../problems/rejections.ts';
import { createValidationPipe } from '../requests/validation.ts';

const bodyAndPathParameter = createParamDecorator((_: unknown, context: ExecutionContext): object => {
  const { body, params } = context.switchToHttp().getRequest<FastifyRequest>();
  if (body !== undefined && (typeof body !== 'object' || body === null || Array.isArray(body))) {
    throw malformedField('', 'the body must be a JSON object');
  }
  for (const name in params) {
    if (body && Object.hasOwn(body, name)) {
      throw malformedField(name, `${name} is already in the path, so leave it out of the body`);
    }
  }
  return { ...body, ...params };
});

/** Gives the route a validated instance of the class. Unknown properties are refused. */
export const Command =
  <C extends object>(of: new () => C): ParameterDecorator =>
  (target, name, index) => {
    describeRoute(target, name, { command: of });
    bodyAndPathParameter(createValidationPipe(of))(target, name, index);
  };
