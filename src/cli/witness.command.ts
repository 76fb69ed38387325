// `witness`: checks from outside that a community's log has only grown, and keeps the checkpoint for next time.
import { existsSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { InvalidArgumentError, type Command } from 'commander';
import { sha256 } from '#kernel';
import {
  showsLogWasAltered,
  shouldReplaceSavedCheckpoint,
  parsePublicKey,
  LogNotReached,
  NotProven,
  verifyCheckpoint,
  connectToRemoteLog,
  witnessLog,
  type Sighting,
  type TreeHead,
  type Verdict,
  type VerifierKey,
} from '#history/proofs';
import { EXIT, Failure } from '#app/failure.ts';
import { formatNumber, printLine } from './terminal.ts';

const MAX_CHECKPOINT_BYTES = 128 * 1024;

const VERDICT_MESSAGES: Readonly<Record<Verdict, (now: string, before: string) => string>> = {
  first: (now) => `The log has ${now} entries. Kept its checkpoint, to compare with next time.`,
  unchanged: (now) => `The log is unchanged, with ${now} entries.`,
  grown: (now, before) => `The log has grown from ${before} to ${now} entries, and nothing earlier has changed.`,
  lagging: (now, before) => `The server is behind, at ${now} of ${before} entries, but it has the same history.`,
  shortened: (now, before) => `the log has lost entries, as after restoring a backup (${before} before, ${now} now)`,
  rewritten: (now, before) => `the log (${now} entries) is not the history that was signed before (${before} entries)`,
};

export const KEY_HELP = 'the community’s public key, from its minutes or from /record/key';

/** Parses a community's public key from the command line. @throws InvalidArgumentError */
export function parsePublicKeyArgument(text: string): VerifierKey {
  try {
    return parsePublicKey(text);
  } catch (error) {
    if (!(error instanceof NotProven)) throw error;
    throw new InvalidArgumentError(`Copy it from the minutes or from /record/key: ${error.message}.`);
  }
}

function parseCommunityUrl(text: string): string {
  const url = URL.parse(text);
  if (!url || !['http:', 'https:'].includes(url.protocol) || url.href !== url.origin + url.pathname)
    throw new InvalidArgumentError('It must be the address of a community, such as https://commons.example.');
  return url.href;
}

export function addWitnessCommand(program: Command): void {
  program
    .command('witness')
    .argument('<url>', 'the community’s address', parseCommunityUrl)
    .description('Check that a community’s history has only grown since the last run; run it daily, on another machine')
    .requiredOption('--key <key>', KEY_HELP, parsePublicKeyArgument)
    .requiredOption('--keep <file>', 'file that stores the latest checkpoint; the first run creates it')
    .action(async (url: string, { key, keep }: { readonly key: VerifierKey; readonly keep: string }) => {
      const kept = readSavedCheckpoint(keep, key);
      const { verdict, checkpoint, size } = await checkRemoteLog(url, key, kept);
      const said = VERDICT_MESSAGES[verdict](formatNumber(size), formatNumber(kept?.size ?? 0));
      if (showsLogWasAltered(verdict)) throw recordConflict(said, keep, checkpoint);
      if (shouldReplaceSavedCheckpoint(verdict)) saveCheckpoint(keep, checkpoint);
      printLine(said);
    });
}

/** Reads the saved checkpoint. Throws if the file holds anything else, so that it is never overwritten. */
function readSavedCheckpoint(file: string, key: VerifierKey): TreeHead | undefined {
  if (!existsSync(file)) return undefined;
  const stats = statSync(file);
  try {
    return verifyCheckpoint(
      stats.isFile() && stats.size <= MAX_CHECKPOINT_BYTES ? readFileSync(file, 'utf8') : '',
      key,
    );
  } catch (error) {
    if (!(error instanceof NotProven)) throw error;
    const why = `${file} is not a checkpoint of this community: ${error.message}. Check --key and --keep`;
    throw new Failure('NotACheckpoint', why, EXIT.usage);
  }
}

async function checkRemoteLog(url: string, key: VerifierKey, kept: TreeHead | undefined): Promise<Sighting> {
  try {
    return await witnessLog(connectToRemoteLog(url), key, kept);
  } catch (error) {
    if (error instanceof LogNotReached) throw new Failure(error.name, error.message, EXIT.unreachable);
    if (error instanceof NotProven) throw new Failure(error.name, `what ${url} sent was refused: ${error.message}`);
    throw error;
  }
}

/** Saves the conflicting checkpoint next to the earlier one. If that fails, the alarm is still raised. */
function recordConflict(said: string, keep: string, checkpoint: string): Failure {
  const conflict = `${keep}.conflict-${sha256(Buffer.from(checkpoint)).toString('hex').slice(0, 8)}`;
  try {
    saveCheckpoint(conflict, checkpoint);
    return new Failure('HistoryChanged', `${said}. Keep ${keep} and ${conflict}: the community signed both`);
  } catch (error) {
    const unsaved = `Keep ${keep}, and this checkpoint, which could not be saved (${String(error)})`;
    return new Failure('HistoryChanged', `${said}. ${unsaved}:\n${checkpoint}`);
  }
}

/** A crash leaves the old checkpoint or the new one, never half of either. */
function saveCheckpoint(file: string, checkpoint: string): void {
  const unfinished = `${file}.${process.pid}.new`;
  writeFileSync(unfinished, checkpoint, { flush: true });
  renameSync(unfinished, file);
}
