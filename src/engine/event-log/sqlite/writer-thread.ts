// The main thread's handle on the writer thread. It sends operations once per tick, and gets replies once per commit.
import { Worker } from 'node:worker_threads';
import { moduleUrlOf } from '#kernel';
import { LogUnavailable } from '../errors.ts';
import { readReplies, type FromWriter, type Reply, type ToWriter } from './protocol.ts';

interface Waiting {
  readonly resolve: (reply: Reply) => void;
  readonly reject: (error: Error) => void;
}

export interface WriterState {
  readonly state: 'ok' | 'unavailable' | 'diverged';
  readonly reason?: string;
}

export interface WriterObserver {
  /** Called after each commit's replies have been delivered, with the number of operations in it. */
  committed(size: number): void;
  /** Called when the file is writable again. */
  recovered(): void;
}

export class WriterThread {
  state: WriterState = { state: 'ok' };
  private readonly worker: Worker;
  private readonly observer: WriterObserver;
  private readonly ended: Promise<void>;
  private readonly waiting: Waiting[] = [];
  private outbox: unknown[] = [];
  private stopped: string | undefined;
  private finished: (() => void) | undefined;

  constructor(file: string, namespace: string, observer: WriterObserver) {
    this.observer = observer;
    this.worker = new Worker(moduleUrlOf('./writer-worker', import.meta.url), {
      workerData: { file, namespace },
    });
    this.worker.on('message', (message: FromWriter) => this.handleMessage(message));
    this.worker.on('error', (error) => {
      const reason = `the log's writer stopped: ${String(error)}`;
      this.state = { state: 'unavailable', reason };
      this.stop(reason);
    });
    this.ended = new Promise((resolve) => {
      this.worker.on('exit', () => {
        this.stop('the log is closed');
        resolve();
      });
    });
  }

  /** `write` adds one operation to the message that is sent at the end of this tick. */
  send(write: (to: unknown[]) => void): Promise<Reply> {
    if (this.stopped !== undefined) return Promise.reject(new LogUnavailable(this.stopped, 'none'));
    if (this.outbox.length === 0) setImmediate(() => this.flush());
    write(this.outbox);
    return new Promise((resolve, reject) => {
      this.waiting.push({ resolve, reject });
    });
  }

  /** Stops accepting operations, and waits for the pending ones. */
  async finish(): Promise<void> {
    this.flush();
    this.stopped ??= 'the log is closed';
    if (this.waiting.length > 0) {
      await new Promise<void>((resolve) => {
        this.finished = resolve;
      });
    }
  }

  /** Closes the file and ends the thread. Call `finish` first. */
  async close(): Promise<void> {
    this.post('close');
    await this.ended;
  }

  private flush(): void {
    if (this.outbox.length === 0) return;
    const outbox = this.outbox;
    this.outbox = [];
    this.post(outbox);
  }

  private post(message: ToWriter): void {
    this.worker.postMessage(message);
  }

  private handleMessage(message: FromWriter): void {
    if ('replies' in message) {
      const replies = readReplies(message.replies);
      for (const reply of replies) this.waiting.shift()?.resolve(reply);
      this.observer.committed(replies.length);
      if (this.waiting.length === 0) this.finished?.();
    } else if (message.state !== 'closed') {
      this.state = message;
      if (message.state === 'ok') this.observer.recovered();
    }
  }

  /** Fails the pending operations with an unknown outcome, because they may have been written. */
  private stop(reason: string): void {
    this.stopped ??= reason;
    for (const waiting of this.waiting.splice(0)) waiting.reject(new LogUnavailable(reason, 'unknown'));
    this.finished?.();
  }
}
