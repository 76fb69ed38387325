// Stands in for a Worker, and runs its file in a thread that has run that file before, where one is free.
// Suites start over a thousand workers, and most took longer to load and warm up than to do their work.
import { EventEmitter, once } from 'node:events';
import { MessageChannel, Worker, type MessagePort, type WorkerOptions } from 'node:worker_threads';
import type { Run } from './reused-thread.ts';

/** Kept, because `built-threads.ts` replaces the export. */
const Thread = Worker;
const THREAD = new URL('./reused-thread.ts', import.meta.url);
/** A terminated worker loses its port at once, and its thread unless it ends within this, ms. One that only waits for messages does. */
const GRACE = 100;

/** By file. */
const free = new Map<string, Worker[]>();

function freeThread(file: string): Worker | undefined {
  const thread = free.get(file)?.pop();
  return thread?.threadId === -1 ? freeThread(file) : thread;
}

export class ReusedWorker extends EventEmitter {
  threadId: number;
  private readonly thread: Worker;
  private readonly port: MessagePort;
  private readonly ended: Promise<void>;
  private terminating: NodeJS.Timeout | undefined;
  private isCutOff = false;

  constructor(file: string, { workerData, ...options }: WorkerOptions) {
    super();
    const { port1, port2 } = new MessageChannel();
    this.port = port1.on('message', (message) => this.emit('message', message));
    this.thread = freeThread(file) ?? new Thread(THREAD, options);
    this.threadId = this.thread.threadId;
    this.ended = this.follow(file);
    this.ref();
    this.thread.postMessage({ file, workerData, parentPort: port2 } satisfies Run, [port2]);
  }

  postMessage(message: unknown): void {
    this.port.postMessage(message);
  }

  ref(): void {
    if (this.threadId === -1) return;
    this.port.ref();
    this.thread.ref();
  }

  unref(): void {
    if (this.threadId === -1) return;
    this.port.unref();
    this.thread.unref();
  }

  terminate(): Promise<void> {
    if (this.threadId === -1) return this.ended;
    this.terminating ??= setTimeout(() => {
      this.isCutOff = true;
      void this.thread.terminate();
    }, GRACE);
    this.port.close();
    return this.ended;
  }

  /** Events come in a Worker's order: the messages, then the error, if any, then the exit. */
  private async follow(file: string): Promise<void> {
    const { thread } = this;
    let failure: unknown;
    const over = new Promise<number | 'free'>((settle) => {
      thread.on('error', (error) => (failure = error));
      thread.on('message', settle).on('exit', settle);
    });
    const [end] = await Promise.all([over, once(this.port, 'close')]);
    clearTimeout(this.terminating);
    this.unref();
    this.threadId = -1;
    for (const event of ['error', 'message', 'exit']) thread.removeAllListeners(event);
    if (end === 'free' && failure === undefined && !this.isCutOff) free.set(file, [...(free.get(file) ?? []), thread]);
    if (failure !== undefined) this.emit('error', failure);
    this.emit('exit', end === 'free' ? 0 : end);
  }
}
