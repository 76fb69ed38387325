// `verify file`: checks a case file offline, with the community's public key.
import { createReadStream, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import type { Command } from 'commander';
import { verifyCaseFile, MAX_FILE_BYTES, rejectIfUnreadable } from '#history/case-files';
import {
  formatPublicKey,
  NotProven,
  compareReceipt,
  parseReceipt,
  type ProvenExcerpt,
  type Receipt,
  type VerifierKey,
} from '#history/proofs';
import { catalogue } from '#registry.ts';
import { Failure } from '#app/failure.ts';
import { formatNumber, stripControlCharacters, printLine } from './terminal.ts';
import { parsePublicKeyArgument } from './witness.command.ts';

interface Options {
  readonly key: VerifierKey;
  readonly receipt?: string;
  readonly proofs?: string;
}

/** Reads at most one byte past the size limit, so that an oversized file is refused without being read in full. */
const readUpToLimit = (path: string): Promise<Buffer> => buffer(createReadStream(path, { end: MAX_FILE_BYTES }));

function compareReceiptOrFail(receipt: Receipt, excerpt: ProvenExcerpt, key: VerifierKey) {
  try {
    return compareReceipt(receipt, excerpt, key);
  } catch (error) {
    throw error instanceof NotProven ? new Failure('InvalidReceipt', error.message) : error;
  }
}

/**
 * Checks a receipt against the case file.
 * @throws Failure
 * @returns a line for the report's "Checked" list
 */
function checkReceipt(text: string, excerpt: ProvenExcerpt, key: VerifierKey): string {
  const receipt = parseReceipt(text);
  if (!receipt) throw new Failure('NotAReceipt', 'the file given with --receipt is not a receipt');
  const entry = `entry ${formatNumber(receipt.statement.position)}`;
  switch (compareReceiptOrFail(receipt, excerpt, key)) {
    case 'same-history':
      return `The file shows the receipt’s ${entry}, and nothing up to it has changed since the receipt was issued.`;
    case 'same-hash':
      return `The file shows the receipt’s ${entry} with the same hash. This older receipt can prove no more.`;
    case 'not-shown':
      throw new Failure(
        'ReceiptNotInFile',
        `the file is genuine, but does not show the receipt’s ${entry}. If that entry belongs to this matter, it was left out`,
      );
    case 'rewritten':
      throw new Failure(
        'HistoryRewritten',
        `the receipt and the file give different histories up to ${entry}, and this key signed both. Keep both files`,
      );
  }
}

function writeProofs(directory: string, excerpt: ProvenExcerpt): void {
  mkdirSync(directory, { recursive: true });
  for (const { position } of excerpt.events)
    writeFileSync(join(directory, `${position}.tlog-proof`), excerpt.proofOf(position) as string);
  printLine(`\nWrote a proof of each entry to ${directory}.`);
}

async function verifyFile(path: string, { key, receipt, proofs }: Options): Promise<void> {
  const { summary, excerpt } = verifyCaseFile(await readUpToLimit(path), formatPublicKey(key), catalogue);
  const ofReceipt = receipt === undefined ? [] : [checkReceipt(String(await readUpToLimit(receipt)), excerpt, key)];
  // Loaded on demand, because few commands need the pages' texts.
  const { buildCaseFileReport: reportOf } = await import('#web/pages/history/case-files');
  const report = rejectIfUnreadable(() => reportOf(summary, 'en'));
  const lists = {
    Outcome: report.outcome,
    Checked: [...report.checked, ...ofReceipt],
    'Only the service’s signed word': report.word,
    'Not shown': report.notShown,
  };
  printLine(`The file is genuine.\n\n${stripControlCharacters(report.title)}\n${report.asOf}`);
  for (const [heading, lines] of Object.entries(lists)) {
    printLine(`\n${heading}`);
    for (const line of lines) printLine(`  - ${stripControlCharacters(line)}`);
  }
  if (proofs !== undefined) writeProofs(proofs, excerpt);
}

export function addVerifyFileCommand(verify: Command): void {
  verify
    .command('file')
    .description('Check a case file offline, and work out its outcome again')
    .argument('<file>', 'the case file, exactly as it was downloaded')
    .requiredOption('--key <key>', 'the community’s public key; get it from a source you trust', parsePublicKeyArgument)
    .option('--receipt <file>', 'also check that the history up to this receipt’s entry is unchanged')
    .option('--proofs <directory>', 'write a C2SP .tlog-proof for each entry to this directory')
    .action(verifyFile);
}
