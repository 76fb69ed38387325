// Jest's environment of a suite (`testEnvironment` in jest.config.mjs): the process that it runs in, as it is.
// The next suite runs in it too, so this undoes what tests usually leave behind.
import { mock } from 'node:test';

export default class ThisProcess {
  /** Where Jest puts what is meant for a realm of the suite's own. */
  readonly global = {};
  private readonly envBefore = { ...process.env };
  private readonly globalsBefore = Object.getOwnPropertyDescriptors(globalThis);

  getVmContext(): null {
    return null;
  }

  async setup(): Promise<void> {}

  /** Jest needs real timers to finish a suite, so teardown would be too late for this. */
  handleTestEvent({ name }: { readonly name: string }): void {
    if (name === 'run_finish') mock.timers.reset();
  }

  async teardown(): Promise<void> {
    for (const name of Object.keys(process.env)) if (!(name in this.envBefore)) delete process.env[name];
    Object.assign(process.env, this.envBefore);
    for (const [name, before] of Object.entries(this.globalsBefore)) {
      const isMocked = Object.getOwnPropertyDescriptor(globalThis, name)?.value?._isMockFunction;
      if (isMocked) Object.defineProperty(globalThis, name, before);
    }
  }
}
