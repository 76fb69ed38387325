// What installing brings onto a machine.
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';

interface Lock {
  readonly packages: Readonly<
    Record<string, { readonly resolved?: string; readonly dev?: true; readonly hasInstallScript?: true }>
  >;
}

const lock: Lock = JSON.parse(readFileSync(new URL('../../package-lock.json', import.meta.url), 'utf8'));
const packages = Object.entries(lock.packages);

test('the lock file names no registry', () => {
  expect(packages.filter(([, { resolved }]) => resolved)).toEqual([]);
});

test('the only install script that users get is the one that checks the version of protobufjs', () => {
  const scripted = packages.filter(([, { dev, hasInstallScript }]) => hasInstallScript && !dev);
  expect(scripted.map(([path]) => path)).toEqual(['node_modules/protobufjs']);
});
