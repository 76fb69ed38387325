// Restoring an older backup must not bring back the people who were erased since.
import { readFileSync } from 'node:fs';
import type { Config } from '#app/config.ts';
import { errorMessageOf, isUuid } from '#kernel';
import { isPackAfterErasures, isTombstone, openSecretsDirectory, listErasedPeople } from '#runtime';
import { EXIT, Failure } from '#app/failure.ts';
import { printNote } from './terminal.ts';

/** Reads the person ids from a list that an earlier version printed. @throws Failure FileNotRead */
export function readErasureList(file: string | undefined): string[] {
  if (file === undefined) return [];
  let lines: string[];
  try {
    lines = readFileSync(file, 'utf8')
      .split('\n')
      .map((line) => line.trim());
  } catch (error) {
    throw new Failure('FileNotRead', errorMessageOf(error), EXIT.usage);
  }
  const wrong = lines.findIndex((line) => line !== '' && !isUuid(line));
  if (wrong >= 0)
    throw new Failure(
      'FileNotRead',
      `${file}: line ${wrong + 1} is not a PersonId; the list needs one on each line`,
      EXIT.usage,
    );
  return lines.filter((line) => line !== '');
}

/** Whether an existing key file differs from its backup only because somebody was erased. */
export const differsByErasure = (file: string, backup: string): boolean =>
  (file.endsWith('.key') && isTombstone(file)) || isPackAfterErasures(file, backup);

/** Destroys the keys of the listed people, and of everybody whom the secrets directory already marks as erased. */
export function reapplyErasures(config: Config, listed: readonly string[]): void {
  const people = new Set([...listed, ...listErasedPeople(config.secrets)]);
  if (people.size === 0) return;
  const secrets = openSecretsDirectory(config.secrets, { create: false });
  for (const person of people) secrets.destroy(person);
  printNote(`People who stay erased: ${people.size}. When the service starts, it records any that the log lacks.`);
}
