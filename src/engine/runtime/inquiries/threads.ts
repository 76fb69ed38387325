// Threads that inquiries are answered in: started when one is needed, kept warm for the next, and gone when none has come for a while.
import { Worker } from 'node:worker_threads';
import { LogUnavailable } from '#event-log';
import { Rejection } from '#kernel';
import { runtimeRejections } from '../rejections.ts';
import type { FromInquiry, InquiryWorkerData, Question } from './inquiry-worker.ts';

/** A ballot box of a million voters fits; what does not must not take the service with it. */
const LIMITS = { maxOldGenerationSizeMb: 1024, maxYoungGenerationSizeMb: 96 };
/** A thread takes a third of a second to start. The steps of a close, and of closes at one hour, come within this, ms. */
const WARM = 30_000;

/** Answers one question after the other. */
interface Thread {
  readonly worker: Worker;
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

  /** `warm`: how long a thread without work is kept, ms. */
  constructor(log: InquiryWorkerData, warm = WARM) {
    this.log = log;
    this.warm = warm;
  }

  /** Threads that there are, at work or warm. */
  get size(): number {
    return this.threads.size;
  }

  /** Each question has a thread to itself: the caller bounds how many are asked at a time. @throws Rejection the inquiry's own; ShuttingDown @throws LogUnavailable */
  ask(question: Question): Promise<unknown> {
    const thread = [...this.threads].find(({ answering }) => !answering) ?? this.start();
    clearTimeout(thread.ends);
    thread.worker.ref();
    return new Promise((resolve, reject) => {
      thread.answering = { question, resolve, reject };
      thread.worker.postMessage(question);
    });
  }

  /** Breaks off what is being answered. */
  async close(): Promise<void> {
    this.closed = true;
    await Promise.all([...this.threads].map(({ worker }) => worker.terminate()));
  }

  private start(): Thread {
    const extension = import.meta.url.endsWith('.ts') ? 'ts' : 'js';
    const worker = new Worker(new URL(`./inquiry-worker.${extension}`, import.meta.url), {
      workerData: this.log,
      resourceLimits: LIMITS,
    });
    const thread: Thread = { worker };
    this.threads.add(thread);
    worker.on('message', (message: FromInquiry) => this.told(thread, message));
    worker.on('error', (error: NodeJS.ErrnoException) => {
      const tooMuch = error.code === 'ERR_WORKER_OUT_OF_MEMORY';
      this.gone(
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
      this.gone(
        thread,
        this.closed
          ? runtimeRejections.ShuttingDown({ retryAfter: 1 })
          : new Error(`the inquiry ${thread.answering?.question.inquiry} was broken off`),
      );
    });
    return thread;
  }

  private told(thread: Thread, message: FromInquiry): void {
    const { answering } = thread;
    delete thread.answering;
    if (message.ends) this.threads.delete(thread);
    else {
      // One that waits keeps no process alive.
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

  private gone(thread: Thread, why: Error): void {
    clearTimeout(thread.ends);
    this.threads.delete(thread);
    thread.answering?.reject(why);
  }
}
