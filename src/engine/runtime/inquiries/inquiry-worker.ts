// The worker thread that answers inquiries from the log's file, one at a time.
import { getHeapStatistics } from 'node:v8';
import { parentPort, workerData, type MessagePort } from 'node:worker_threads';
import { LogError, openLogReader } from '#event-log';
import { Rejection, type EventCatalogue, type RejectionJson } from '#kernel';
import { isSqliteError } from '../views/view-writer.ts';
import { readLogAsOf, type Inquiry } from './inquiry.ts';

export interface InquiryWorkerData {
  readonly logFile: string;
  /** Module that exports `InquiryRegistry`. */
  readonly registryUrl: string;
}

export interface InquiryRegistry {
  readonly catalogue: EventCatalogue;
  readonly inquiries: readonly Inquiry[];
}

export interface Question {
  readonly inquiry: string;
  readonly asked: unknown;
  readonly asOf: number;
}

/** `unreadable` holds the error message if the log's file could not be read. */
type Answer = { readonly answer: unknown } | { readonly rejection: RejectionJson } | { readonly unreadable: string };
/** `ends` is true if the thread exits after this answer. */
export type FromInquiry = Answer & { readonly ends: boolean };

/** A thread whose heap grows beyond this many bytes exits, to free the memory that a large count used. */
const MAX_HEAP_BYTES = 64 * 1024 * 1024;

const port = parentPort as MessagePort;
const { logFile, registryUrl } = workerData as InquiryWorkerData;
const { catalogue, inquiries } = (await import(registryUrl)) as InquiryRegistry;

/** @throws Error only on a bug, which ends the thread */
async function runInquiry({ inquiry: name, asked, asOf }: Question): Promise<Answer> {
  const inquiry = inquiries.find((one) => one.name === name);
  if (!inquiry) throw new Error(`there is no inquiry ${name}`);
  try {
    const log = openLogReader(logFile);
    try {
      return { answer: await inquiry.answer(readLogAsOf(log, catalogue, asOf), asked as never) };
    } finally {
      log.close();
    }
  } catch (error) {
    // Errors lose their class on the way to another thread.
    if (error instanceof Rejection) return { rejection: error.toJSON() };
    if (error instanceof LogError || isSqliteError(error)) return { unreadable: error.message };
    throw error;
  }
}

async function reply(question: Question): Promise<void> {
  const answer = await runInquiry(question);
  const ends = getHeapStatistics().total_heap_size > MAX_HEAP_BYTES;
  port.postMessage({ ...answer, ends } satisfies FromInquiry);
  if (ends) port.close();
}

port.on('message', (question: Question) => void reply(question));
