// Route metadata that decorators set, and that the guard and the OpenAPI document read.
import 'reflect-metadata';
import type { AccessKeyKind } from '#kernel';

/** What a read key reads only if a steward has ticked it. */
export type KeyRight = 'readsCustody' | 'readsDefence';

export interface RouteMetadata {
  command?: new () => object;
  acting?: boolean;
  reading?: boolean;
  listing?: new () => object;
  /** A read's path parameters, each with an optional description. */
  pathIds?: Readonly<Record<string, string | undefined>>;
  summary?: string;
  description?: string;
  answers?: ResponseShape;
  /** Whether the command's acknowledgement always has an `id`. */
  creates?: boolean;
  /** Another status that has the same body as a success. */
  alsoAnswers?: { readonly status: number; readonly description: string };
  /** A page or its form, which the OpenAPI document leaves out. */
  forBrowsers?: boolean;
  evenWhenLocked?: boolean;
  /** The kind of access key that opens the route. */
  accessKeys?: AccessKeyKind;
  /** The right that this key also needs. */
  keyRight?: KeyRight | undefined;
  rejects?: readonly string[];
  takesFile?: boolean;
  /** Whether an upload route supports dry runs. By default it does not. */
  triesFile?: boolean;
  /** Whether the route resumes from `Last-Event-ID`. */
  resumes?: boolean;
}

export interface ResponseShape {
  /** The name of the schema in `of`. */
  readonly name: string | undefined;
  /** The body's shape: a class with class-validator decorators, or a JSON schema. */
  readonly of: (new () => object) | Readonly<Record<string, unknown>>;
  readonly as: 'one' | 'page' | 'counted page' | 'list';
  readonly status?: number;
  readonly mediaType?: string;
}

const KEY = 'biolithic:route';

/** Merges metadata into a route's. `prototype[name]` is the controller's method. */
export function describeRoute(prototype: object, name: string | symbol | undefined, more: RouteMetadata): void {
  if (name === undefined) throw new TypeError('a constructor cannot be a route');
  const handler: object = Reflect.get(prototype, name);
  const before = routeMetadata(handler);
  Reflect.defineMetadata(
    KEY,
    {
      ...before,
      ...more,
      pathIds: { ...before.pathIds, ...more.pathIds },
      rejects: [...(before.rejects ?? []), ...(more.rejects ?? [])],
    },
    handler,
  );
}

export const routeMetadata = (handler: object): RouteMetadata =>
  (Reflect.getMetadata(KEY, handler) as RouteMetadata | undefined) ?? {};
