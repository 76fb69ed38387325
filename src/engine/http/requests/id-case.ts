// A UUID is the same in either case (RFC 9562), and the log has ours in lower case. So a request's ids are lowered
// before anything reads them. Free text and secrets stay as they were written, even if they look like an id.
import { RouteConfig } from '@nestjs/platform-fastify';
import { getMetadataStorage, IS_UUID, type ValidationError } from 'class-validator';
import type { FastifyInstance, FastifyRequest } from 'fastify';

const ANY_ID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi;
/** An id by itself, in a list, or as a part of a name such as `proposal.<id>`. */
const SEPARATE_ID = new RegExp(`(?<=^|[.,:])${ANY_ID.source}(?=$|[.,:[])`, 'gi');
const CAPITAL = /[A-F]/;

export const lowerIds = (text: string, ids = SEPARATE_ID): string =>
  CAPITAL.test(text) ? text.replace(ids, (id) => id.toLowerCase()) : text;

/**
 * Lowers the ids in a property that holds a text or a list of texts.
 * @returns whether it has changed
 */
function lowerProperty(owner: object, property: string, ids = SEPARATE_ID): boolean {
  const lower = (one: unknown): unknown => (typeof one === 'string' ? lowerIds(one, ids) : one);
  const value: unknown = Reflect.get(owner, property);
  const isList = Array.isArray(value);
  if (isList ? value.every((one) => lower(one) === one) : lower(value) === value) return false;
  return Reflect.set(owner, property, isList ? value.map(lower) : lower(value));
}

/** Pages declare no class for their path or query, so these parameters are known by their names. */
const FREE_TEXT = ['q', 'search', 'source', 'sheet', 'title', 'name', 'newParty'];
const SECRETS = ['code', 'secret', 'key', 'link', 'receipt', 'cursor'];
const KEPT_AS_WRITTEN = new Set([...FREE_TEXT, ...SECRETS]);

const KEEPS_QUERY = 'keepsQuery';

/** For a route whose filters can be ids or free text, and which tells them apart itself. */
export const KeepsQueryAsWritten = (): MethodDecorator => RouteConfig({ [KEEPS_QUERY]: true });

function lowerParameters(parameters: object): void {
  for (const name in parameters) if (!KEPT_AS_WRITTEN.has(name)) lowerProperty(parameters, name);
}

function lowerIdsOutsideBody({ params, query, headers, routeOptions }: FastifyRequest): void {
  lowerParameters(params);
  if (!(KEEPS_QUERY in routeOptions.config)) lowerParameters(query);
  lowerProperty(headers, 'biolithic-on-behalf-of');
}

/** The hook runs after a form has set its headers, and before the guards. */
export function lowerIdsOfRequests(server: FastifyInstance): void {
  server.addHook('preValidation', (request, _reply, done) => {
    lowerIdsOutsideBody(request);
    done();
  });
}

const hasCapitals = (value: unknown): boolean =>
  typeof value === 'string' ? CAPITAL.test(value) : Array.isArray(value) && value.some(hasCapitals);

const isDeclaredAsId = ({ constructor }: object, property: string): boolean =>
  getMetadataStorage()
    .getTargetValidationMetadatas(constructor, '', false, false)
    .some(({ propertyName, name }) => propertyName === property && name === IS_UUID);

/** Lowers every `@IsUUID` property of an instance, at any depth. That check itself lets capitals pass. */
export function lowerDeclaredIds(instance: unknown): void {
  if (typeof instance !== 'object' || instance === null) return;
  for (const [property, value] of Object.entries(instance))
    if (hasCapitals(value) && isDeclaredAsId(instance, property)) lowerProperty(instance, property);
    else lowerDeclaredIds(value);
}

/**
 * Lowers the ids in values that failed validation, as where a pattern allows a code or an id. Free text never fails
 * because of its case.
 * @returns whether anything has changed
 */
export function lowerRefusedIds(errors: readonly ValidationError[]): boolean {
  let hasChanged = false;
  for (const { target, property, constraints, children = [] } of errors) {
    if (target && constraints && lowerProperty(target, property, ANY_ID)) hasChanged = true;
    if (lowerRefusedIds(children)) hasChanged = true;
  }
  return hasChanged;
}
