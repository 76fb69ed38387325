// Sends requests to the Merkle tree's worker thread, which starts on first use. Startup and commands never wait for it.
import { Worker } from 'node:worker_threads';
import { moduleUrlOf } from '#kernel';
import { LogUnavailable, type LogLocation } from '#event-log';
import { runtimeRejections } from '#runtime';
import type { FromTree, TreeAnswer, TreeQuestion } from './tree-worker.ts';

/**
 * The most requests that may wait for the worker; more are rejected. The queue can fill while a long log is being
 * hashed for the first time.
 */
const MAX_WAITING = 256;

export class TreeThread {
  private readonly log: LogLocation;
  private readonly waiting: PromiseWithResolvers<TreeAnswer>[] = [];
  private worker: Worker | undefined;
  private closed = false;

  constructor(log: LogLocation) {
    this.log = log;
  }

  /** @throws Rejection TooMuchContention, ShuttingDown @throws LogUnavailable */
  async ask(question: TreeQuestion): Promise<TreeAnswer> {
    if (this.closed) throw runtimeRejections.ShuttingDown({ retryAfter: 1 });
    if (this.waiting.length >= MAX_WAITING) throw runtimeRejections.TooMuchContention({ retryAfter: 5 });
    const answer = Promise.withResolvers<TreeAnswer>();
    this.worker ??= this.startWorker();
    this.worker.ref();
    this.worker.postMessage(question);
    this.waiting.push(answer);
    return answer.promise;
  }

  async close(): Promise<void> {
    this.closed = true;
    await this.worker?.terminate();
  }

  private startWorker(): Worker {
    const worker = new Worker(moduleUrlOf('./tree-worker', import.meta.url), { workerData: this.log });
    let failure: unknown;
    worker.on('message', (message: FromTree) => {
      const answer = this.waiting.shift();
      // An idle thread must not keep alive a host whose start has failed.
      if (this.waiting.length === 0) worker.unref();
      if ('unreadable' in message) answer?.reject(new LogUnavailable(message.unreadable, 'none'));
      else answer?.resolve(message);
    });
    worker.on('error', (error) => (failure = error));
    worker.on('exit', () => {
      this.worker = undefined;
      for (const { reject } of this.waiting.splice(0))
        reject(failure ?? runtimeRejections.ShuttingDown({ retryAfter: 1 }));
    });
    return worker;
  }
}
