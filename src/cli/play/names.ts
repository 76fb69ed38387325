// A play file's variables: values saved from earlier responses, which replace `{name}`. `{name+90d}` adds 90 days to a
// time.
import { after, findSimilarName, type Duration } from '#kernel';
import { isObject } from './line.ts';

const REFERENCE = /\{\{|\{([a-z0-9][a-z0-9-]*)(?:\+(\d{1,6})([dhms]))?\}/g;

const UNITS: Readonly<Record<string, keyof Duration>> = { d: 'days', h: 'hours', m: 'minutes', s: 'seconds' };

export class UnknownName extends Error {
  constructor(name: string, known: Iterable<string>) {
    const near = findSimilarName(name, known);
    super(`nothing was saved as {${name}} before this line${near ? `; did you mean {${near}}?` : ''}`);
    this.name = 'UnknownName';
  }
}

export class Names {
  private readonly values = new Map<string, unknown>();

  set(name: string, value: unknown): void {
    this.values.set(name, value);
  }

  get(name: string): unknown {
    if (!this.values.has(name)) throw new UnknownName(name, this.values.keys());
    return this.values.get(name);
  }

  /**
   * Replaces every `{name}` in a value, at any depth. A string that is exactly `{name}` becomes the saved value itself,
   * so a number stays a number.
   * @throws UnknownName
   */
  resolve(value: unknown): unknown {
    if (typeof value === 'string') return this.resolveText(value);
    if (Array.isArray(value)) return value.map((one) => this.resolve(one));
    if (isObject(value)) return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, this.resolve(one)]));
    return value;
  }

  /** Replaces `{name}` in a string that must stay a string, such as a path. */
  interpolate(template: string, encode: (value: string) => string = (value) => value): string {
    return template.replace(REFERENCE, (_, name?: string, amount?: string, unit?: string) => {
      if (name === undefined) return '{';
      const value = String(this.get(name));
      const added = unit && UNITS[unit];
      return encode(added ? after(value, { [added]: Number(amount) }) : value);
    });
  }

  private resolveText(text: string): unknown {
    const whole = /^\{([a-z0-9][a-z0-9-]*)\}$/.exec(text)?.[1];
    return whole === undefined ? this.interpolate(text) : this.get(whole);
  }
}

/** Reads a part of a response by a path such as `id` or `events.0.type`. Returns undefined if it is missing. */
export function getAtPath(answer: unknown, path: string): unknown {
  let at: unknown = answer;
  for (const step of path.split('.')) {
    if (typeof at !== 'object' || at === null || !Object.hasOwn(at, step)) return undefined;
    at = Reflect.get(at, step);
  }
  return at;
}

/** Describes the first mismatch, or returns undefined if the response contains everything expected. */
export function describeMismatch(expected: unknown, found: unknown, path = ''): string | undefined {
  if (Array.isArray(expected) && Array.isArray(found)) {
    if (expected.length !== found.length)
      return `${path || 'the answer'} has ${found.length} elements, not ${expected.length}`;
    return firstMismatch(expected.map((one, i) => describeMismatch(one, found[i], `${path}${path && '.'}${i}`)));
  }
  if (isObject(expected) && isObject(found)) {
    return firstMismatch(
      Object.entries(expected).map(([key, one]) => describeMismatch(one, found[key], `${path}${path && '.'}${key}`)),
    );
  }
  if (Object.is(expected, found)) return undefined;
  return `${path || 'the answer'} is ${toShortJson(found)}, not ${toShortJson(expected)}`;
}

const firstMismatch = (differences: readonly (string | undefined)[]): string | undefined =>
  differences.find((one) => one !== undefined);

const toShortJson = (value: unknown): string => {
  const text = JSON.stringify(value) ?? 'absent';
  return text.length > 200 ? `${text.slice(0, 200)}…` : text;
};
