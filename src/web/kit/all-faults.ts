// Reads every field of a form before it refuses, so that all faults are shown at once.
import { edgeRejections } from '#http';
import { Rejection } from '#kernel';
import { problemsOf, type FieldProblem } from './form.tsx';

/** Like `map`. @throws Rejection MalformedRequest, with the faults of all items */
export function readEach<T, R>(items: readonly T[], read: (item: T) => R): R[] {
  const problems = new Map<string, FieldProblem>();
  const results: R[] = [];
  for (const item of items) {
    try {
      results.push(read(item));
    } catch (error) {
      if (!(error instanceof Rejection) || problemsOf(error).length === 0) throw error;
      for (const problem of problemsOf(error)) problems.set(problem.property, problem);
    }
  }
  if (problems.size > 0) throw edgeRejections.MalformedRequest({ problems: [...problems.values()] });
  return results;
}

/** Builds an object from a reader for each property. @throws Rejection MalformedRequest, with the faults of all */
export function readAll<T extends object>(readers: { readonly [K in keyof T]: () => T[K] }): T {
  return Object.fromEntries(readEach(Object.entries<() => unknown>(readers), ([name, read]) => [name, read()])) as T;
}
