// A child process that answers each IPC request with one reply.
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';

interface Answer {
  readonly answer: number;
  readonly value?: unknown;
  readonly error?: unknown;
}

export class AskedProcess {
  protected readonly child: ChildProcess;
  private readonly asked = new Map<number, (answer: unknown) => void>();
  private asks = 0;

  protected constructor(child: ChildProcess) {
    this.child = child;
    child.on('message', (told: object | Answer) => {
      if ('answer' in told) this.asked.get(told.answer)?.(told.error ?? told.value);
    });
  }

  async kill(): Promise<void> {
    this.child.kill('SIGKILL');
    await this.ended();
  }

  /** Resolves with the child's answer, or rejects with its error. */
  protected ask(what: object): Promise<unknown> {
    const ask = this.asks++;
    return new Promise((resolve) => {
      this.asked.set(ask, resolve);
      this.child.send({ ask, ...what });
    });
  }

  /** Sends the last request, and waits for the child to exit. */
  protected async endedAfter(last: object): Promise<void> {
    await this.ask(last);
    this.child.disconnect();
    await this.ended();
  }

  private async ended(): Promise<void> {
    if (this.child.exitCode === null && this.child.signalCode === null) await once(this.child, 'exit');
  }
}
