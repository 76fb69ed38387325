// Small files that say what a data directory is, so that no command has to be told.
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const PRACTICE_MARK = 'practice';
const NAMESPACE_MARK = 'namespace';

function writeMark(data: string, name: string, text: string): void {
  mkdirSync(data, { recursive: true, mode: 0o700 });
  writeFileSync(join(data, name), `${text}\n`, { flush: true });
}

/** A directory of that name is no mark: somebody may have put a drill inside the real town's directory. */
const hasMark = (data: string, name: string): boolean =>
  existsSync(join(data, name)) && statSync(join(data, name)).isFile();

export const markAsPractice = (data: string): void =>
  writeMark(data, PRACTICE_MARK, 'This is a practice restore. A service on it reaches nobody.');

export const isPracticeDirectory = (data: string): boolean => hasMark(data, PRACTICE_MARK);

export const newNamespaceFor = (kind: string): string => `${kind}-${randomBytes(4).toString('hex')}`;

/** For the example and trials on EventStoreDB, which name their namespaces themselves. */
export const markNamespace = (data: string, namespace: string): void => writeMark(data, NAMESPACE_MARK, namespace);

export const readNamespaceMark = (data: string): string | undefined =>
  hasMark(data, NAMESPACE_MARK) ? readFileSync(join(data, NAMESPACE_MARK), 'utf8').trim() : undefined;
