// The parent's handle on a child process that has a log open.
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import type { Appended, AppendRequest, LogStatus } from '#event-log';
import { AskedProcess } from './asked-process.ts';
import type { Told } from './log-child.ts';

type Acknowledged = Extract<Told, { acknowledged: unknown }>['acknowledged'];
type Failed = NonNullable<Extract<Told, { answer: number }>['error']>;

export class LogProcess extends AskedProcess {
  readonly acknowledged: Acknowledged[] = [];

  private constructor(child: ChildProcess) {
    super(child);
    child.on('message', (told: Told) => {
      if ('acknowledged' in told) this.acknowledged.push(told.acknowledged);
    });
  }

  /** Does not wait until the log is open. */
  static launch(directory: string): LogProcess {
    const script = new URL('./log-child.ts', import.meta.url);
    return new LogProcess(fork(script, [directory], { execArgv: [], stdio: ['ignore', 'inherit', 'inherit', 'ipc'] }));
  }

  static async start(directory: string): Promise<LogProcess> {
    const started = LogProcess.launch(directory);
    await once(started.child, 'message');
    return started;
  }

  get pid(): number {
    return this.child.pid as number;
  }

  append = (append: AppendRequest): Promise<Appended | Failed> => this.ask({ append }) as Promise<Appended | Failed>;

  status = (): Promise<LogStatus> => this.ask({ status: true }) as Promise<LogStatus>;

  upheavals = (): Promise<number> => this.ask({ upheavals: true }) as Promise<number>;

  flood(writers: number): void {
    this.child.send({ flood: writers });
  }

  shutdown = (): Promise<void> => this.endedAfter({ shutdown: true });
}
