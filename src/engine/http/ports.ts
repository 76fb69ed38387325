// The runtime's ports as classes, so that Nest can inject them by type.
import type { LogLocation, LogReader as LogReaderPort } from '#event-log';
import type { Clock, Instant } from '#kernel';
import type {
  KeyPurpose,
  InquiryRequest,
  Blobs as BlobsPort,
  Delivery,
  Inquiry,
  Letter,
  Mail,
  OpenObligation,
  ReadAt,
  Secrets as SecretsPort,
  Snapshot,
  Tables,
  View,
  ClockDoubt,
} from '#runtime';

/** Reads views; see `Views` in the runtime. */
export abstract class Views {
  abstract read<T extends Tables>(view: View<T>, at?: ReadAt): Promise<Snapshot<T>>;
}

/** Runs inquiries over the log in worker threads; see `Inquiries` in the runtime. */
export abstract class Inquiries {
  abstract answer<A, R>(inquiry: Inquiry<A, R>, asked: A, asking: InquiryRequest): Promise<R>;
}

/** The commands that the service has scheduled for itself. */
export abstract class Obligations {
  /**
   * Waits until the service has run the due obligations that events up to `position` created, and any that follow from
   * them. Call it before sending a response that depends on them.
   * @returns the obligations that were refused or did not finish in time
   */
  abstract settled(position: number, within?: number): Promise<readonly OpenObligation[]>;
}

export abstract class Secrets implements SecretsPort {
  abstract seal(person: string, text: string): string;
  abstract sealAll(...of: Parameters<SecretsPort['sealAll']>): ReturnType<SecretsPort['sealAll']>;
  abstract mark(person: string, text: string): string;
  abstract open(sealed: string): string | undefined;
  abstract destroy(person: string): void;
  abstract key(purpose: KeyPurpose): Uint8Array;
}

export abstract class Blobs implements BlobsPort {
  abstract put(...of: Parameters<BlobsPort['put']>): ReturnType<BlobsPort['put']>;
  abstract get(hash: string): ReturnType<BlobsPort['get']>;
  abstract read(...of: Parameters<BlobsPort['read']>): ReturnType<BlobsPort['read']>;
  abstract remove(hash: string): Promise<void>;
  abstract isRemoved(hash: string): boolean;
}

/** The log, for reading only. */
export abstract class LogReader implements Omit<LogReaderPort, 'close' | 'readOf' | 'readFacts'> {
  /** For workers that open their own reader. */
  abstract readonly location: LogLocation;
  /** Resolves once reads see everything that any replica has acknowledged. */
  abstract catchUp(): Promise<void>;
  abstract head(): ReturnType<LogReaderPort['head']>;
  abstract streamHead(stream: string): ReturnType<LogReaderPort['streamHead']>;
  abstract touchedAt(stream: string): number;
  abstract readStream(...of: Parameters<LogReaderPort['readStream']>): ReturnType<LogReaderPort['readStream']>;
  abstract readAll(...of: Parameters<LogReaderPort['readAll']>): ReturnType<LogReaderPort['readAll']>;
  abstract findCommand(commandId: string): ReturnType<LogReaderPort['findCommand']>;
  abstract positionAt(time: number): number;
  abstract chainAt(position: number): string | undefined;
}

/** Returns a function that gives the log time at a position, in ms. */
export const createPositionTimeLookup =
  (log: Pick<LogReaderPort, 'readAll'>) =>
  (position: number): number =>
    log.readAll(position - 1, 1)[0]?.time ?? 0;

export abstract class ServiceClock implements Clock {
  abstract now(): number;
  abstract monotonic(): number;
  abstract latest?(): number;
  abstract readonly kind: 'system' | 'simulated';
}

/** The service's public URL, without a trailing slash. */
export abstract class PublicUrl {
  abstract readonly url: string;
}

/** Provided only if the data is a practice restore. */
export abstract class PracticeCopy {
  abstract readonly isPractice: true;
}

/** A person that visitors to the example can sign in as. */
export interface ExamplePart {
  readonly key: 'steward' | 'member' | 'keeper' | 'guardian' | 'arbiter' | 'chronicler' | 'outsider';
  /** The person's id. */
  readonly person: string;
  readonly name: string;
  /** The id of the party that they act for, if any. */
  readonly party?: string;
}

/** How far the example's year has been played. */
export interface YearProgress {
  /** The share of the story's lines that have been played, from 0 to 1. */
  readonly share: number;
  /** The latest line of narration, in English. */
  readonly told: string;
}

/** The people that visitors can sign in as. Provided only in the example. */
export abstract class ExampleCast {
  abstract readonly cast: readonly ExamplePart[];
  /** Set while the year is being played. Only requests that carry `playerKey` can write. */
  abstract readonly playing?: { readonly playerKey: string; readonly progress: () => YearProgress };
}

/**
 * Sends a letter that somebody has just asked for, immediately and without retries. Notices do not use this: a
 * background process sends them.
 */
export abstract class Post {
  /** With `file`, letters are only written to a directory and reach nobody. */
  abstract readonly means: Mail['kind'];
  /** Whether emails are waiting because the server takes none. Only the replica that sends them knows. */
  abstract isDown(): boolean;
  /** @throws MailUnavailable when no letter can be sent now */
  abstract send(letter: Letter): Promise<Delivery>;
}

export interface BackupStatus {
  /** When the last full backup was made, if there is one on record. */
  readonly last: Instant | undefined;
  /** Whether the service makes one every night. */
  readonly isNightly: boolean;
  /** Whether its latest attempt failed, found damage, or had to keep fewer. */
  readonly hasFailed: boolean;
  /** Whether the directory of the nightly backups has lost them all. */
  readonly areGone: boolean;
  /** When a backup was last copied to another machine. Undefined if that was never tried, and null if it only failed. */
  readonly lastCopy: Instant | null | undefined;
  /** When somebody was erased whose name should have left the backups by now, and has not. */
  readonly overdueErasure: Instant | undefined;
}

/** Tells the state of the backups. It is not provided where none are expected, as in the example town. */
export abstract class Backups {
  abstract status(): Promise<BackupStatus>;
}

/** Provided only where the clock is held to the last run: not if it is simulated, and not on a replica. */
export abstract class ClockConfirmation {
  abstract doubt(): ClockDoubt | undefined;
  abstract gap(): ClockDoubt | undefined;
  /** Accepts what the clock says now. */
  abstract confirm(): void;
}

/** Largest evidence file, in bytes, as configured. */
export class EvidenceLimit {
  readonly bytes: number;

  constructor(bytes: number) {
    this.bytes = bytes;
  }
}
