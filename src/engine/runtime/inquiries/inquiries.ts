// Runs inquiries in worker threads, a few at a time, so that they neither block requests nor overload the machine.
import { LRUCache } from 'lru-cache';
import { runtimeRejections } from '../rejections.ts';
import type { Inquiry } from './inquiry.ts';
import type { InquiryWorkerData } from './inquiry-worker.ts';
import { InquiryThreads } from './threads.ts';

export interface InquiryRequest {
  /** The person who asks. */
  readonly by: string;
  /** The log position as of which to answer. */
  readonly asOf: number;
}

/** The most inquiries that run at once. */
const MAX_RUNNING = 2;
/** The most inquiries that may wait in the queue. Further ones are rejected. */
const MAX_WAITING = 32;
const MAX_PER_PERSON = 4;
/** How many answers to the service's own inquiries are cached. */
const MAX_CACHED = 8;

export class Inquiries {
  private readonly threads: InquiryThreads;
  private readonly waiting: (() => void)[] = [];
  private readonly asking = new Map<string, number>();
  /**
   * The inquiries that are running or queued, so that identical ones can share one run. That is safe because the same
   * log position always gives the same answer.
   */
  private readonly underWay = new Map<string, Promise<unknown>>();
  private readonly ownAnswers = new LRUCache<string, Promise<unknown>>({ max: MAX_CACHED });
  private atWork = 0;
  private closed = false;

  constructor(log: InquiryWorkerData) {
    this.threads = new InquiryThreads(log);
  }

  /**
   * @throws Rejection from the inquiry, or TooMuchContention or ShuttingDown
   * @throws LogUnavailable if the log's file cannot be read
   */
  async answer<A, R>(inquiry: Inquiry<A, R>, asked: A, { by, asOf }: InquiryRequest): Promise<Awaited<R>> {
    const own = this.asking.get(by) ?? 0;
    if (own >= MAX_PER_PERSON) throw runtimeRejections.TooMuchContention({ retryAfter: 5 });
    this.asking.set(by, own + 1);
    try {
      return (await this.runOrJoin(inquiry, asked, asOf)) as Awaited<R>;
    } finally {
      const left = (this.asking.get(by) ?? 1) - 1;
      if (left === 0) this.asking.delete(by);
      else this.asking.set(by, left);
    }
  }

  /**
   * Runs an inquiry for the service itself, ahead of people's inquiries. Throws like `answer`, but has no per-person
   * limit.
   */
  async answerForService<A, R>(inquiry: Inquiry<A, R>, asked: A, asOf: number): Promise<Awaited<R>> {
    const question = JSON.stringify([inquiry.name, asked, asOf]);
    const answer = this.ownAnswers.get(question) ?? this.runOrJoin(inquiry, asked, asOf, true);
    this.ownAnswers.set(question, answer);
    try {
      return (await answer) as Awaited<R>;
    } catch (error) {
      this.ownAnswers.delete(question);
      throw error;
    }
  }

  /** Rejects queued inquiries and aborts running ones. */
  async close(): Promise<void> {
    this.closed = true;
    for (const wake of this.waiting.splice(0)) wake();
    await this.threads.close();
  }

  private runOrJoin(inquiry: Inquiry, asked: unknown, asOf: number, first = false): Promise<unknown> {
    // A file is too large to serve as a key.
    if (inquiry.confined) return this.runQueued(inquiry, asked, asOf, first);
    const question = JSON.stringify([inquiry.name, asked, asOf]);
    const before = this.underWay.get(question);
    if (before) return before;
    const answer = this.runQueued(inquiry, asked, asOf, first).finally(() => this.underWay.delete(question));
    this.underWay.set(question, answer);
    return answer;
  }

  private async runQueued(inquiry: Inquiry, asked: unknown, asOf: number, first: boolean): Promise<unknown> {
    if (this.closed) throw runtimeRejections.ShuttingDown({ retryAfter: 1 });
    if (this.atWork < MAX_RUNNING) this.atWork += 1;
    else {
      if (this.waiting.length >= MAX_WAITING && !first) throw runtimeRejections.TooMuchContention({ retryAfter: 5 });
      // An inquiry that finishes hands its slot to the next one in the queue.
      await new Promise<void>((resolve) => (first ? this.waiting.unshift(resolve) : this.waiting.push(resolve)));
      if (this.closed) throw runtimeRejections.ShuttingDown({ retryAfter: 1 });
    }
    try {
      return await this.threads.ask({ inquiry: inquiry.name, asked, asOf }, inquiry.confined);
    } finally {
      const next = this.waiting.shift();
      if (next) next();
      else this.atWork -= 1;
    }
  }
}
