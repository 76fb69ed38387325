// `verify documentary`: checks a downloaded documentary offline, with the community's public key.
import { stat } from 'node:fs/promises';
import type { Command } from 'commander';
import { checkBundle, filesInFolder, filesInZip, type Alteration } from '#chronicle/documentaries/bundle';
import { NotProven, type VerifierKey } from '#history/proofs';
import { catalogue } from '#registry.ts';
import { Failure, toFailure } from '#app/failure.ts';
import { formatNumber, stripControlCharacters, printLine } from './terminal.ts';
import { parsePublicKeyArgument } from './witness.command.ts';

function alterationsToFailure(alterations: readonly Alteration[]): Failure {
  const lines = alterations.map(({ how, path }) => `\n  ${`${how}:`.padEnd(9)}${stripControlCharacters(path)}`);
  return new Failure(
    'DocumentaryAltered',
    `this is not what the community signed. Ask for the original${lines.join('')}`,
  );
}

async function verifyDocumentary(path: string, key: VerifierKey): Promise<void> {
  const files = await ((await stat(path)).isDirectory() ? filesInFolder(path) : filesInZip(path));
  const checked = await checkBundle(files, key, catalogue);
  if ('alterations' in checked) throw alterationsToFailure(checked.alterations);
  // Loaded on demand, because few commands need the pages' texts.
  const { summariseBundle: accountOf } = await import('#web/pages/chronicle/documentaries');
  const { heading, lists } = accountOf(checked);
  printLine(`The documentary is genuine. All ${formatNumber(checked.files)} files are as they were signed.\n`);
  for (const line of heading) printLine(stripControlCharacters(line));
  for (const [name, lines] of [...lists, ['Ignored, because operating systems add them', checked.ignored] as const]) {
    if (lines.length > 0) printLine(`\n${name}`);
    for (const line of lines) printLine(`  - ${stripControlCharacters(line)}`);
  }
}

/**
 * Anybody can create a key and sign malformed data. So an unexpected error while reading a signed documentary is
 * reported as bad data, not as a bug.
 */
function toVerificationFailure(error: unknown): Failure {
  if (error instanceof NotProven) return new Failure('DocumentaryNotProven', stripControlCharacters(error.message));
  return toFailure(error) ?? new Failure('DocumentaryNotProven', 'it is not a documentary that this version can read');
}

export function addVerifyDocumentaryCommand(verify: Command): void {
  verify
    .command('documentary')
    .description('Check a downloaded documentary offline, and name every changed, missing or added file')
    .argument('<path>', 'the zip file, or the unpacked folder')
    .requiredOption('--key <key>', 'the community’s public key; get it from a source you trust', parsePublicKeyArgument)
    .action((path: string, { key }: { readonly key: VerifierKey }) =>
      verifyDocumentary(path, key).catch((error: unknown) => Promise.reject(toVerificationFailure(error))),
    );
}
