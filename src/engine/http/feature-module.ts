// Declares a feature's Nest module: its command handlers, controllers and providers.
import type { ModuleMetadata, Provider, Type } from '@nestjs/common';
import { APP_GUARD } from '@nestjs/core';
import type { CommandBinding, Registered } from '#runtime';
import { createHandlerClasses, type HandlerClass } from './commands/decider-handler.ts';
import { ownControllers } from './own-routes.ts';

/**
 * The exports of a `*.handlers.ts` file. Each command that people send has a `@CommandHandler` class. Commands that
 * only the service sends are listed together, using `handles`.
 */
type HandlersFile = Readonly<Record<string, HandlerClass | readonly CommandBinding[]>>;

export interface FeatureParts {
  /** The modules whose providers this one injects. */
  readonly imports?: readonly Type[];
  /** The feature's entry in registry.ts. */
  readonly registry?: Registered;
  /**
   * The feature's handlers files, each imported with `import * as handlers`, so that a new handler is picked up
   * automatically.
   */
  readonly handlers?: readonly HandlersFile[];
  readonly controllers?: readonly Type[];
  /** All are exported, so a module that imports this one can inject them. */
  readonly providers?: readonly Provider[];
}

/** What the runtime needs from a feature, before Nest starts. */
export class Feature {
  constructor(
    readonly bindings: readonly CommandBinding[],
    readonly registry: Registered | undefined,
  ) {}
}

/** Metadata for `@Module`. */
export function featureModule(parts: FeatureParts): ModuleMetadata {
  const { imports = [], registry, handlers = [], controllers = [], providers = [] } = parts;
  const classes = handlers
    .flatMap((file) => Object.values(file))
    .flatMap((exported) => ('binding' in exported ? [exported] : exported.flatMap(createHandlerClasses)));
  const bindings = classes.map(({ binding }) => binding);
  return {
    imports: [...imports],
    controllers: ownControllers(controllers),
    providers: [{ provide: Symbol('feature'), useValue: new Feature(bindings, registry) }, ...classes, ...providers],
    // Nest applies a global guard by itself, and refuses to export one.
    exports: providers.filter((provider) => !('provide' in provider && provider.provide === APP_GUARD)),
  };
}

/** A module and all that it imports. Works before Nest has started, so it sees only those imported as plain classes. */
export function listModulesUnder(root: Type): Type[] {
  const modules = new Set([root]);
  for (const module of modules)
    for (const imported of Reflect.getMetadata('imports', module) ?? []) modules.add(imported);
  return [...modules];
}

/** The instances of a class that a module and its imports provide as values. */
export function valuesProvidedBy<T>(root: Type, type: Type<T>): T[] {
  return listModulesUnder(root)
    .flatMap((module): Provider[] => Reflect.getMetadata('providers', module) ?? [])
    .flatMap((provider) => ('useValue' in provider && provider.useValue instanceof type ? [provider.useValue] : []));
}

/** The command bindings of every handler under this module. */
export const bindingsOf = (root: Type): CommandBinding[] =>
  valuesProvidedBy(root, Feature).flatMap(({ bindings }) => bindings);
