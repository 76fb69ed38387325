// Deletes an erased person's emails. Without a mail server, emails are written to files, which contain the address
// unencrypted. The files are matched by id, not by address, because another replica may already have destroyed the key
// that decrypts the address.
import { existsSync } from 'node:fs';
import { readdir, readFile, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { encodeContactId } from '../notices/index.ts';

/** @param contacts the ids of every address that these people have entered */
export async function deleteEmailFiles(
  directory: string,
  people: readonly string[],
  contacts: readonly string[],
): Promise<void> {
  if (!existsSync(directory)) return;
  const theirs = new Set(contacts.map(encodeContactId));
  for (const name of await readdir(directory)) {
    const file = join(directory, name);
    const isTheirs = name.startsWith('sign-in-')
      ? await containsSignInLinkFor(file, people)
      : theirs.has(name.split('.')[1] ?? '');
    if (isTheirs) await rm(file, { force: true });
  }
}

/**
 * Whether the email file has a sign-in link for one of these people. Such a link contains the person's id. Email
 * encoding breaks long lines with `=`, so the lines are joined first.
 */
async function containsSignInLinkFor(file: string, people: readonly string[]): Promise<boolean> {
  const text = (await readFile(file, 'latin1')).replaceAll('=\r\n', '');
  return people.some((person) => text.includes(person));
}
