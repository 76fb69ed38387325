// The runtime's ports as classes, so that Nest can inject them by type.
import type { LogLocation, LogReader as LogReaderPort } from '#event-log';
import type { Clock, Instant } from '#kernel';
import type {
  KeyPurpose,
  Asking,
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
} from '#runtime';

/** Reads views; see `Views` in the runtime. */
export abstract class Views {
  abstract read<T extends Tables>(view: View<T>, at?: ReadAt): Promise<Snapshot<T>>;
}

/** Answers from the log alone, off the threads that serve; see `Inquiries` in the runtime. */
export abstract class Inquiries {
  abstract answer<A, R>(inquiry: Inquiry<A, R>, asked: A, asking: Asking): Promise<R>;
}

/** What the service owes itself. */
export abstract class Obligations {
  /**
   * Waits until what a position gave rise to and is due has been carried out, chains included: before an answer that rests
   * on it. Gives what was not, refused or late.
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
}

/** The log, for reading only. */
export abstract class LogReader implements Omit<LogReaderPort, 'close' | 'readOf' | 'readFacts'> {
  /** For workers that open their own reader. */
  abstract readonly location: LogLocation;
  /** Settles when reads see what any replica has acknowledged. */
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

/** Log time of the event at a position, ms. */
export const timeOfPosition =
  (log: Pick<LogReaderPort, 'readAll'>) =>
  (position: number): number =>
    log.readAll(position - 1, 1)[0]?.time ?? 0;

export abstract class ServiceClock implements Clock {
  abstract now(): number;
  abstract monotonic(): number;
  abstract readonly kind: 'system' | 'simulated';
}

/** Where people reach the service: a URL without a slash at the end. */
export abstract class PublicUrl {
  abstract readonly url: string;
}

/** Somebody whom visitors of the example can be. */
export interface ExamplePart {
  readonly key: 'steward' | 'member' | 'keeper' | 'guardian' | 'arbiter' | 'chronicler' | 'outsider';
  /** PersonId. */
  readonly person: string;
  readonly name: string;
  /** PartyId of whom they act for, if there is one to show. */
  readonly party?: string;
}

/** The people of the example whom visitors can be. Provided in the example only. */
export abstract class ExampleCast {
  abstract readonly cast: readonly ExamplePart[];
}

/** Letters that somebody asks for, and that are sent now or not at all. What the service owes people to be told goes its own way. */
export abstract class Post {
  /** `file`: letters are written into a directory, and reach nobody. */
  abstract readonly means: Mail['kind'];
  /** @throws MailUnavailable when no letter can be sent now */
  abstract send(letter: Letter): Promise<Delivery>;
}

/** Provided for a real community on a local log: a cluster is backed up by its own means. */
export abstract class Backups {
  /** When the last full backup was made, if there is one on record. */
  abstract last(): Promise<Instant | undefined>;
}

/** Largest evidence file, in bytes, as configured. */
export class EvidenceLimit {
  readonly bytes: number;

  constructor(bytes: number) {
    this.bytes = bytes;
  }
}
