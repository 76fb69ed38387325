// Expected command-line errors. Each has a name, a message and an exit code, and is shown without a stack trace.
import { ConfigError } from './config.ts';
import { LogError, LogFileRejected } from '#event-log';
import { Rejection } from '#kernel';
import { NoHardLinks, SecretsMissing, ViewsLocked, KeyFileDamaged, KeyMissing } from '#runtime';

/** Exit codes, as `biolithic --help` lists them. */
export const EXIT = {
  ok: 0,
  /** The service refused, a result was unexpected, or a check found damage or a difference. */
  failed: 1,
  /** The command line or the configuration is invalid. */
  usage: 2,
  /** The service does not answer, or the data cannot be opened. */
  unreachable: 3,
  /** Stopped by Ctrl-C. Shells use the same code. */
  interrupted: 130,
} as const;

export class Failure extends Error {
  override readonly name: string;
  readonly exitCode: number;

  constructor(name: string, message: string, exitCode: number = EXIT.failed) {
    super(message);
    this.name = name;
    this.exitCode = exitCode;
  }
}

/** The `LogFileRejected` reasons that mean the file is corrupt, as opposed to being the wrong file. */
const BROKEN: ReadonlySet<string> = new Set<LogFileRejected['why']>(['damaged', 'truncated']);

/** Converts an expected error to a `Failure`. Returns undefined for a bug, whose stack trace should be shown. */
export function toFailure(error: unknown): Failure | undefined {
  if (error instanceof Failure) return error;
  if (error instanceof ConfigError) return new Failure('ConfigError', error.problems.join('\n  '), EXIT.usage);
  if (error instanceof LogFileRejected && BROKEN.has(error.why)) return new Failure(error.name, error.message);
  if (error instanceof ViewsLocked || error instanceof SecretsMissing || error instanceof NoHardLinks)
    return new Failure(error.name, error.message, EXIT.unreachable);
  if (error instanceof KeyMissing || error instanceof KeyFileDamaged) return new Failure(error.name, error.message);
  if (error instanceof LogError) return new Failure(error.name, error.message, EXIT.unreachable);
  if (error instanceof Rejection) return new Failure(error.name, [error.message, ...formatDetails(error)].join(': '));
  if (error instanceof Error && isSystemError(error)) return systemErrorToFailure(error);
  return undefined;
}

/** Formats a rejection's details, if it has any. */
const formatDetails = ({ details }: Rejection): string[] => {
  const facts = Object.entries(details).map(([name, fact]) =>
    name === 'fault' ? String(fact) : `${name} ${typeof fact === 'string' ? fact : JSON.stringify(fact)}`,
  );
  return facts.length === 0 ? [] : [facts.join(', ')];
};

const isSystemError = (error: Error): error is Error & { code: string } =>
  'syscall' in error && 'code' in error && typeof error.code === 'string';

function systemErrorToFailure({ code, message, path }: Error & { code: string; path?: string }): Failure {
  if (code === 'ENOENT' && path !== undefined)
    return new Failure('NoSuchFile', `${path} does not exist`, EXIT.unreachable);
  // Node's message begins with the code, which is printed anyway.
  return new Failure(code, message.replace(`${code}: `, ''), EXIT.unreachable);
}
