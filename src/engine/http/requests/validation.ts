// Validates requests with class-validator through Nest's pipe. All problems are listed in one MalformedRequest
// rejection.
import { ValidationPipe } from '@nestjs/common';
import { getMetadataStorage, useContainer, type ValidationError, type ValidatorOptions } from 'class-validator';
import type { Rejection } from '#kernel';
import { edgeRejections } from '../problems/rejections.ts';
import { CONSTRAINT, findConstraint, type Constraint } from './constraints.ts';
import { lowerDeclaredIds, lowerRefusedIds } from './id-case.ts';

export interface PropertyProblem {
  /** Path of the property: `quantity.amount`; '' for the whole body. */
  readonly property: string;
  readonly problem: string;
  /** The name of the failed check, so that pages can use their own wording. `missing` if the property is absent. */
  readonly code?: string;
  readonly [CONSTRAINT]?: Constraint | undefined;
}

const MAX_PROBLEMS = 50;

/** Type checks. If one of these fails, the value's other errors are only noise. */
const TYPE_CHECKS = ['isObject', 'isArray', 'isString', 'isInt', 'isBoolean'];
/** Checks that only a string passes. They stand in for `isString`, and their messages say what to write. */
const FORMAT_CHECKS = ['matches', 'isEmail'];

/** Returns a single error if the property is missing or has the wrong type, in place of one error from every check. */
function findMissingOrWrongType({
  property,
  value,
  constraints = {},
}: ValidationError): readonly [code: string, problem: string] | undefined {
  if (value === undefined && Object.keys(constraints).length > 0 && !('whitelistValidation' in constraints))
    return ['missing', `${property} is missing`];
  const findFailed = (codes: readonly string[]) => Object.entries(constraints).find(([code]) => codes.includes(code));
  return findFailed(TYPE_CHECKS) ?? (typeof value === 'string' ? undefined : findFailed(FORMAT_CHECKS));
}

function* listPropertyProblems(errors: readonly ValidationError[], under = ''): Generator<PropertyProblem> {
  for (const error of errors) {
    const path = under === '' ? error.property : `${under}.${error.property}`;
    const fault = findMissingOrWrongType(error);
    for (const [code, problem] of fault === undefined ? Object.entries(error.constraints ?? {}) : [fault])
      yield { property: path, problem, code, [CONSTRAINT]: findConstraint(error, code) };
    if (fault === undefined && error.children) yield* listPropertyProblems(error.children, path);
  }
}

const toMalformedRequest = (errors: readonly ValidationError[]): Rejection =>
  edgeRejections.MalformedRequest({ problems: [...listPropertyProblems(errors)].slice(0, MAX_PROBLEMS) });

/**
 * Patches class-validator to cache each class's rules, including inherited ones, on first use. By default it scans the
 * rules of all classes for every object that it validates.
 */
function cacheValidationRules(): void {
  const storage = getMetadataStorage();
  const find = storage.getTargetValidationMetadatas.bind(storage);
  const found = new Map<unknown, ReturnType<typeof find>>();
  storage.getTargetValidationMetadatas = (target, schema, always, strictGroups, groups) => {
    // The cache key can leave out `schema`: nested objects pass their parent's name there, and the lookup ignores it.
    if (always || strictGroups || groups) return find(target, schema, always, strictGroups, groups);
    const rules = found.get(target) ?? find(target, schema, always, strictGroups, groups);
    found.set(target, rules);
    return rules;
  };
}

cacheValidationRules();

/**
 * Backs a faster instance container for class-validator. Each validation rule is its own class, and the default
 * container finds an instance by searching a list of thousands.
 */
const instances = new Map<unknown, unknown>();
useContainer({
  get(type: new () => unknown) {
    if (!instances.has(type)) instances.set(type, new type());
    return instances.get(type);
  },
});

class IdLoweringPipe extends ValidationPipe {
  protected override async validate(instance: object, options?: ValidatorOptions): Promise<ValidationError[]> {
    lowerDeclaredIds(instance);
    const errors = await super.validate(instance, options);
    return lowerRefusedIds(errors) ? super.validate(instance, options) : errors;
  }
}

/** Creates a pipe that validates its input as an instance of the class. */
export const createValidationPipe = (expectedType: new () => object): ValidationPipe =>
  new IdLoweringPipe({
    expectedType,
    validateCustomDecorators: true,
    transform: true,
    whitelist: true,
    forbidNonWhitelisted: true,
    // Allows commands that have no properties. `forbidNonWhitelisted` still refuses unknown ones.
    forbidUnknownValues: false,
    exceptionFactory: toMalformedRequest,
    // Keep values in the errors. Otherwise an object with a nested error would look as if it were missing.
    // `findConstraint` needs the target to find its class.
    validationError: { value: true, target: true },
  });

/**
 * Validates what a form sent as the API validates a body.
 * @throws Rejection
 */
export const toValidatedCommand = <C extends object>(command: new () => C, body: object): Promise<C> =>
  createValidationPipe(command).transform(body, { type: 'custom' });
