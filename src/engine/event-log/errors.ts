// The event log's error classes.
import { VERSION } from '#kernel';

export class LogError extends Error {
  constructor(message: string, options?: ErrorOptions) {
    super(message, options);
    this.name = new.target.name;
  }
}

/** Which check failed: the stream's expected revision, a guard's revision, or a guard's `touchedAt` position. */
export type ConflictKind = 'stream' | 'guard' | 'touch';

/** The expected revision or a guard no longer matches. The append had no effect, so decide the command again. */
export class RevisionConflict extends LogError {
  readonly stream: string;
  readonly expected: number | 'none';
  readonly actual: number | 'none';
  readonly kind: ConflictKind;

  constructor(stream: string, expected: number | 'none', actual: number | 'none', kind: ConflictKind) {
    super(`${kind} ${stream}: expected ${kind === 'touch' ? 'position' : 'revision'} ${expected}, found ${actual}`);
    this.stream = stream;
    this.expected = expected;
    this.actual = actual;
    this.kind = kind;
  }
}

/** The command's events are already in the log, so its response can be read from there. */
export class CommandAlreadyAppended extends LogError {
  readonly commandId: string;

  constructor(commandId: string) {
    super(`command ${commandId} is in the log already`);
    this.commandId = commandId;
  }
}

/** More than MAX_APPEND_BYTES bytes in one append. Nothing was written. */
export class AppendTooLarge extends LogError {
  readonly bytes: number;
  readonly limit: number;

  constructor(bytes: number, limit: number) {
    super(`the append has ${bytes} bytes, at most ${limit} are possible`);
    this.bytes = bytes;
    this.limit = limit;
  }
}

/**
 * A malformed request, such as one with no events, a bad stream name or an id that is not a UUID. It is a bug in the
 * caller.
 */
export class InvalidAppend extends LogError {}

/** The log cannot be reached or written now. */
export class LogUnavailable extends LogError {
  /**
   * 'none' if nothing was written. 'unknown' if the events may have been written: resend the identical request, or
   * check the log.
   */
  readonly outcome: 'none' | 'unknown';

  constructor(message: string, outcome: 'none' | 'unknown', options?: ErrorOptions) {
    super(message, options);
    this.outcome = outcome;
  }
}

/** The file is not a Biolithic log, has a newer format, or is damaged. It was left unchanged. */
export class LogFileRejected extends LogError {
  readonly file: string;
  readonly why: 'foreign' | 'newer' | 'truncated' | 'damaged' | 'other-namespace' | 'other-clock' | 'unreadable';

  constructor(file: string, why: LogFileRejected['why'], message: string) {
    super(`${file}: ${message}`);
    this.file = file;
    this.why = why;
  }
}

/** A later version has written to the log, and this one would misread it. */
export class LogTooNew extends LogError {
  /** @param writer the version that wrote it, if the log names one */
  constructor(what: string, writer?: string) {
    const needed = writer === undefined ? 'a later version' : `${writer} or later`;
    super(`the log has ${what}, which Biolithic ${VERSION} does not understand; upgrade to ${needed}`);
  }
}

/** The disk that holds a directory has no room left, or its quota is used up. */
export class DiskFull extends LogError {
  constructor(directory: string, options?: ErrorOptions) {
    super(`the disk that holds ${directory} is full; free some space there, and try again`, options);
  }
}

/** Another process is writing to this log. */
export class LogLocked extends LogError {}

/** The local copy of the log, or a saved checkpoint, has a different history from the log itself. */
export class LogDiverged extends LogError {}

/** A data directory or a namespace holds only part of a backup, so no commands may run on it. */
export class RestoreUnfinished extends LogDiverged {
  constructor(target: string) {
    super(`a restore into ${target} has not finished; wait for it, or run the same biolithic restore again`);
  }
}

/** The namespace is in use, and a restore never overwrites. */
export class NamespaceTaken extends LogError {}
