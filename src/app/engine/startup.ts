// Watches the application's start. Nest runs no shutdown hook when that fails, in our code or in a host's, and does not
// tell a module when it is over.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { ModulesContainer } from '@nestjs/core';

const KINDS = ['providers', 'injectables', 'controllers'] as const;
const HOOKS = ['onModuleInit', 'onApplicationBootstrap'];

@Injectable()
export class Startup {
  private readonly opened = new AsyncDisposableStack();
  private readonly runningHooks = new Set<Promise<unknown>>();
  private aborted: Promise<void> | undefined;

  constructor(private readonly modules: ModulesContainer) {}

  closeOnFailure(close: () => Promise<void>): void {
    if (this.opened.disposed) void close();
    else this.opened.defer(close);
  }

  /** Closes what was opened, last first. Idempotent. */
  readonly abort = (): Promise<void> => (this.aborted ??= this.opened.disposeAsync());

  /** Aborts as soon as Nest fails to create anything in the application. */
  watchCreation(): void {
    void this.whenAllAreCreated().catch(this.abort);
  }

  /** Makes every startup hook in the application abort before it throws. */
  watchHooks(): void {
    const instances = new Set(KINDS.flatMap((kind) => this.listWrappers(kind)).map(({ instance }) => Object(instance)));
    for (const instance of instances)
      for (const name of HOOKS) {
        const hook: unknown = instance[name];
        if (typeof hook === 'function')
          Reflect.set(instance, name, () => this.runHook(async () => hook.call(instance)));
      }
  }

  /** Nest goes from one hook to the next without a pause, so a turn of the event loop without any is the end. */
  async whenHooksAreDone(): Promise<void> {
    do {
      await Promise.allSettled(this.runningHooks);
      await nextTurn();
    } while (this.runningHooks.size > 0);
  }

  private async runHook(hook: () => Promise<unknown>): Promise<void> {
    const running = hook();
    this.runningHooks.add(running);
    try {
      await running;
    } catch (error) {
      await this.abort();
      throw error;
    } finally {
      this.runningHooks.delete(running);
    }
  }

  private async whenAllAreCreated(): Promise<void> {
    for (const kind of KINDS) {
      // Nest begins with each kind when it has finished the one before.
      await nextTurn();
      const outcomes = this.listWrappers(kind).map(async ({ settlementSignal }) => {
        const error = await settlementSignal?.asPromise();
        if (error) throw error;
      });
      await Promise.all(outcomes);
    }
  }

  private listWrappers(kind: (typeof KINDS)[number]) {
    return [...this.modules.values()].flatMap((module) => [...module[kind].values()]);
  }
}
