// Nest runs no shutdown hook when a start fails, in our code or in a host's. These notice that, so that we can close.
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { ModulesContainer } from '@nestjs/core';

const KINDS = ['providers', 'injectables', 'controllers'] as const;

const listWrappers = (modules: ModulesContainer, kind: (typeof KINDS)[number]) =>
  [...modules.values()].flatMap((module) => [...module[kind].values()]);

/** Resolves once Nest has created everything in the application, and rejects as soon as it fails to. */
export async function whenAllAreCreated(modules: ModulesContainer): Promise<void> {
  for (const kind of KINDS) {
    // Nest begins with each kind when it has finished the one before.
    await nextTurn();
    const outcomes = listWrappers(modules, kind).map(async ({ settlementSignal }) => {
      const error = await settlementSignal?.asPromise();
      if (error) throw error;
    });
    await Promise.all(outcomes);
  }
}

/** Makes every startup hook in the application wait for `close` before it throws. */
export function closeIfAHookFails(modules: ModulesContainer, close: () => Promise<void>): void {
  const instances = new Set(KINDS.flatMap((kind) => listWrappers(modules, kind)).map(({ instance }) => instance));
  for (const instance of instances)
    for (const name of ['onModuleInit', 'onApplicationBootstrap']) {
      const hook: unknown = Object(instance)[name];
      if (typeof hook !== 'function') continue;
      Reflect.set(Object(instance), name, async () => {
        try {
          await hook.call(instance);
        } catch (error) {
          await close();
          throw error;
        }
      });
    }
}
