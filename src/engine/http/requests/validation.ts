// Validation at the edge: class-validator by way of Nest's pipe, refusals as one named rejection with all problems listed.
import { ValidationPipe } from '@nestjs/common';
import { getMetadataStorage, useContainer, type ValidationError } from 'class-validator';
import type { Rejection } from '#kernel';
import { edgeRejections } from '../problems/rejections.ts';

export interface PropertyProblem {
  /** Path of the property: `quantity.amount`; '' for the whole body. */
  readonly property: string;
  readonly problem: string;
  /** Name of the check that failed, for who says it in other words; `missing` where there is nothing. */
  readonly code?: string;
}

const MOST_PROBLEMS = 50;

/** Checks of what kind a value is: while it is of another, the rest of what is said of it, and of what is in it, is beside the point. */
const OF_ITS_KIND = ['isObject', 'isArray', 'isString', 'isInt', 'isBoolean'];

/** What is wrong with a property as a whole: it is not there, or of another kind. Every check would say so in its own way. */
function faultOf({
  property,
  value,
  constraints = {},
}: ValidationError): readonly [code: string, problem: string] | undefined {
  if (value === undefined && Object.keys(constraints).length > 0 && !('whitelistValidation' in constraints))
    return ['missing', `${property} is missing`];
  return Object.entries(constraints).find(([code]) => OF_ITS_KIND.includes(code));
}

function* problemsOf(errors: readonly ValidationError[], under = ''): Generator<PropertyProblem> {
  for (const error of errors) {
    const path = under === '' ? error.property : `${under}.${error.property}`;
    const fault = faultOf(error);
    for (const [code, problem] of fault === undefined ? Object.entries(error.constraints ?? {}) : [fault])
      yield { property: path, problem, code };
    if (fault === undefined && error.children) yield* problemsOf(error.children, path);
  }
}

export const malformed = (errors: readonly ValidationError[]): Rejection =>
  edgeRejections.MalformedRequest({ problems: [...problemsOf(errors)].slice(0, MOST_PROBLEMS) });

/**
 * The rules of a class, its ancestors' included, found once: class-validator looks for ancestors among all classes that have any, with each object.
 * They are fixed when the first object comes.
 */
function findRulesOnce(): void {
  const storage = getMetadataStorage();
  const find = storage.getTargetValidationMetadatas.bind(storage);
  const found = new Map<unknown, ReturnType<typeof find>>();
  storage.getTargetValidationMetadatas = (target, schema, always, strictGroups, groups) => {
    // Nested objects come with their parent's name as `schema`, which the search ignores.
    if (always || strictGroups || groups) return find(target, schema, always, strictGroups, groups);
    const rules = found.get(target) ?? find(target, schema, always, strictGroups, groups);
    found.set(target, rules);
    return rules;
  };
}

findRulesOnce();

/** Each rule of each property is a class of its own, and class-validator would search a list of thousands for its instance. */
const instances = new Map<unknown, unknown>();
useContainer({
  get(type: new () => unknown) {
    if (!instances.has(type)) instances.set(type, new type());
    return instances.get(type);
  },
});

/** A pipe that makes a checked instance of the class. One per class and parameter, made when the route is declared. */
export const checked = (expectedType: new () => object): ValidationPipe =>
  new ValidationPipe({
    expectedType,
    validateCustomDecorators: true,
    transform: true,
    whitelist: true,
    forbidNonWhitelisted: true,
    // A command without properties is known all the same; what it does not have is refused by the line above.
    forbidUnknownValues: false,
    exceptionFactory: malformed,
    // Else what is in an object takes the object's own value from the error, and it would count as missing.
    validationError: { value: true },
  });
