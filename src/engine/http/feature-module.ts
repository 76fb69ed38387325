// Declares a feature's Nest module: its controllers, command handlers, views and processes.
import type { ModuleMetadata, Provider, Type } from '@nestjs/common';
import type { CommandBinding, Process, View } from '#runtime';
import { createHandlerClasses, type HandlerClass } from './commands/decider-handler.ts';

export interface FeatureParts {
  readonly controllers: readonly Type[];
  /** `@CommandHandler` classes that extend `DeciderHandler`. */
  readonly handlers?: readonly HandlerClass[];
  /** Commands listed with `handles`. Each gets a generated handler class. */
  readonly bindings?: readonly CommandBinding[];
  readonly views: readonly View[];
  readonly processes?: readonly Process[];
  readonly providers?: readonly Provider[];
}

/** What the runtime needs from a feature, before Nest starts. */
export class Feature {
  constructor(
    readonly bindings: readonly CommandBinding[],
    readonly views: readonly View[],
    readonly processes: readonly Process[],
  ) {}
}

/** Metadata for `@Module`. */
export function featureModule(parts: FeatureParts): ModuleMetadata {
  const { controllers, handlers: named = [], bindings = [], views, processes = [], providers = [] } = parts;
  const handlers = [...named, ...bindings.flatMap(createHandlerClasses)];
  const feature = new Feature(
    handlers.map(({ binding }) => binding),
    views,
    processes,
  );
  return {
    controllers: [...controllers],
    providers: [{ provide: Symbol('feature'), useValue: feature }, ...handlers, ...providers],
  };
}

/** Reads the `Feature` that each module class was declared with. */
export function featuresOf(modules: readonly Type[]): Feature[] {
  return modules.map((module) => {
    const providers = (Reflect.getMetadata('providers', module) as { useValue?: unknown }[] | undefined) ?? [];
    const feature = providers.find(({ useValue }) => useValue instanceof Feature)?.useValue;
    if (!(feature instanceof Feature)) throw new Error(`${module.name} is not declared with featureModule`);
    return feature;
  });
}
