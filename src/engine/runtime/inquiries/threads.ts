// The thread pool for inquiries. Threads start on demand, are reused, and stop after being idle for a while.
import { Worker } from 'node:worker_threads';
import { LogUnavailable } from '#event-log';
import { Rejection, moduleUrlOf } from '#kernel';
import { runtimeRejections } from '../rejections.ts';
import type { Confinement } from './inquiry.ts';
import type { FromInquiry, InquiryWorkerData, Question } from './inquiry-worker.ts';

/**
 * Memory limits for an inquiry thread: enough to count a million ballots. An inquiry that needs more fails, without
 * crashing the service.
 */
const LIMITS = { maxOldGenerationSizeMb: 1024 };
/**
 * How long an idle thread is kept, in ms. Starting one takes a third of a second, and closing votes runs several
 * inquiries in a row.
 */
const IDLE_TIMEOUT_MS = 30_000;

/** A worker, and the question that it is answering, if any. */
interface Thread {
  readonly worker: Worker;
  readonly confined: Confinement | undefined;
  answering?: {
    readonly question: Question;
    readonly resolve: (answer: unknown) => void;
    readonly reject: (error: Error) => void;
  };
  ends?: NodeJS.Timeout;
}

export class InquiryThreads {
  private readonly log: InquiryWorkerData;
  private readonly warm: number;
  private readonly threads = new Set<Thread>();
  private closed = false;

  /** `warm` is how long an idle thread is kept, in ms. */
  constructor(log: InquiryWorkerData, warm = IDLE_TIMEOUT_MS) {
    this.log = log;
    this.warm = warm;
  }

  /** The number of threads, busy or idle. */
  get size(): number {
    return this.threads.size;
  }

  /**
   * Runs each question in its own thread, so the caller must limit how many run at once.
   * @throws Rejection from the inquiry, or ShuttingDown
   * @throws LogUnavailable
   */
  async ask(question: Question, confined?: Confinement): Promise<unknown> {
    if (!confined) return this.askThread(this.findIdleThread() ?? this.startThread(), question);
    const thread = this.startThread(confined);
    try {
      return await this.askThread(thread, question);
    } finally {
      await thread.worker.terminate();
    }
  }

  /** Aborts running inquiries. */
  async close(): Promise<void> {
    this.closed = true;
    await Promise.all([...this.threads].map(({ worker }) => worker.terminate()));
  }

  private findIdleThread(): Thread | undefined {
    return [...this.threads].find(({ answering, confined }) => !answering && !confined);
  }

  private askThread(thread: Thread, question: Question): Promise<unknown> {
    clearTimeout(thread.ends);
    thread.worker.ref();
    return new Promise((resolve, reject) => {
      thread.answering = { question, resolve, reject };
      thread.worker.postMessage(question);
    });
  }

  private startThread(confined?: Confinement): Thread {
    const worker = new Worker(moduleUrlOf('./inquiry-worker', import.meta.url), {
      workerData: this.log,
      resourceLimits: confined ? { maxOldGenerationSizeMb: confined.heapMb } : LIMITS,
    });
    const thread: Thread = { worker, confined };
    this.threads.add(thread);
    worker.on('message', (message: FromInquiry) => this.handleAnswer(thread, message));
    worker.on('error', (error: NodeJS.ErrnoException) => {
      const tooMuch = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      if (tooMuch && confined) return this.handleExit(thread, confined.tooLarge());
      this.handleExit(
        thread,
        tooMuch
          ? new LogUnavailable(
              `the inquiry ${thread.answering?.question.inquiry} takes more memory than it may`,
              'none',
            )
          : error,
      );
    });
    worker.on('exit', () => {
      this.handleExit(
        thread,
        this.closed
          ? runtimeRejections.ShuttingDown({ retryAfter: 1 })
          : new Error(`the inquiry ${thread.answering?.question.inquiry} was broken off`),
      );
    });
    return thread;
  }

  private handleAnswer(thread: Thread, message: FromInquiry): void {
    const { answering } = thread;
    delete thread.answering;
    if (message.ends) this.threads.delete(thread);
    else {
      // An idle thread must not keep the process alive.
      thread.worker.unref();
      thread.ends = setTimeout(() => {
        this.threads.delete(thread);
        void thread.worker.terminate();
      }, this.warm).unref();
    }
    if ('rejection' in message) answering?.reject(Rejection.fromJSON(message.rejection));
    else if ('unreadable' in message) answering?.reject(new LogUnavailable(message.unreadable, 'none'));
    else answering?.resolve(message.answer);
  }

  private handleExit(thread: Thread, why: Error): void {
    clearTimeout(thread.ends);
    this.threads.delete(thread);
    thread.answering?.reject(why);
  }
}
