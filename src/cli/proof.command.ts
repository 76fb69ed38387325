// `verify proof`: checks the proof of one entry offline, and prints the entry.
import { readFileSync, statSync } from 'node:fs';
import type { Command } from 'commander';
import { MAX_APPEND_BYTES } from '#event-log';
import { NotProven, verifyProof, type ProvenEntry, type VerifierKey } from '#history/proofs';
import { Failure } from '#app/failure.ts';
import { formatNumber, printLine } from './terminal.ts';
import { KEY_HELP, parsePublicKeyArgument } from './witness.command.ts';

/**
 * The largest proof file to accept, in bytes: the largest possible entry in base64, plus room for its Merkle path and
 * checkpoint.
 */
const MAX_PROOF_BYTES = 2 * MAX_APPEND_BYTES;

export function addProofCommand(verify: Command): void {
  verify
    .command('proof')
    .argument('<file>', 'a .tlog-proof, downloaded from the record')
    .description('Check offline that an entry is in a community’s signed history')
    .requiredOption('--key <key>', KEY_HELP, parsePublicKeyArgument)
    .action((file: string, { key }: { readonly key: VerifierKey }) => {
      const { position, size, event } = verifyProofFile(file, key);
      printLine(`Entry ${formatNumber(position)} is among the ${formatNumber(size)} entries that this key signed for.`);
      printLine(event ? JSON.stringify(event, undefined, 2) : 'The proof does not show what the entry says.');
    });
}

function verifyProofFile(file: string, key: VerifierKey): ProvenEntry {
  const stats = statSync(file);
  try {
    return verifyProof(stats.isFile() && stats.size <= MAX_PROOF_BYTES ? readFileSync(file, 'utf8') : '', key);
  } catch (error) {
    throw error instanceof NotProven ? new Failure(error.name, `${file}: ${error.message}`) : error;
  }
}
