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

test('the only install scripts that users get are those that fetch Node and check the version of protobufjs', () => {
  const scripted = packages.filter(([, { dev, hasInstallScript }]) => hasInstallScript && !dev);
  expect(scripted.map(([path]) => path)).toEqual(['node_modules/node', 'node_modules/protobufjs']);
});

test('only the setup runs on the machine’s own Node, which may be years older than the pinned one', () => {
  const { scripts } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'));
  const runByPlainNode = Object.values<string>(scripts).flatMap((script) => script.match(/(?<=(^| )node )\S+/g) ?? []);
  expect(new Set(runByPlainNode)).toEqual(new Set(['scripts/setup.mjs']));
});
