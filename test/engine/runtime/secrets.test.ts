// Secrets in a directory: sealed texts, keys that are made once, destroyed for good, and never silently made anew.
import {
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { SimulatedClock } from '#kernel';
import { KeyFileDamaged, KeyMissing, openSecretsDirectory, SealBroken, SecretsMissing } from '#runtime';

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'biolithic-secrets-'));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

const open = (create = true) => openSecretsDirectory(directory, { create });
const files = () => readdirSync(directory, { recursive: true, encoding: 'utf8' });
const keyFile = (person: string) => join(directory, files().find((file) => file.endsWith(`${person}.key`)) ?? '');

describe('an encrypted text', () => {
  test('decrypts to the original, whatever it says', async () => {
    const secrets = open();
    await fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), (text) => {
        const sealed = secrets.seal('zara', text);
        expect(secrets.open(sealed)).toBe(text);
        expect(sealed).toMatch(/^sealed\.1\.zara\.[A-Za-z0-9_-]+$/);
      }),
    );
  });

  test('is never the same twice, and reveals only the text’s length', () => {
    const secrets = open();
    expect(secrets.seal('zara', 'Zara Okafor')).not.toBe(secrets.seal('zara', 'Zara Okafor'));
    expect(secrets.seal('zara', 'Zara Okafor')).not.toContain('Okafor');
  });

  test('decrypts after a restart, and on another replica', () => {
    const sealed = open().seal('zara', 'Zara');
    expect(open(false).open(sealed)).toBe('Zara');
  });

  test('does not decrypt when altered, or attributed to somebody else', () => {
    const secrets = open();
    secrets.seal('ines', 'Ines');
    const sealed = secrets.seal('zara', 'Zara');
    const flipped = sealed.slice(0, -3) + (sealed.at(-3) === 'A' ? 'B' : 'A') + sealed.slice(-2);
    for (const forged of [flipped, sealed.replace('zara', 'ines'), 'Zara', 'sealed.1.zara.AAAA', `${sealed}.x`]) {
      expect(() => secrets.open(forged)).toThrow(SealBroken);
    }
  });
});

test('a mark identifies equal texts of one person, on every replica, but cannot be compared across people', () => {
  const here = open();
  const there = open();
  expect(here.mark('zara', 'Zara Okonkwo')).toBe(there.mark('zara', 'Zara Okonkwo'));
  expect(here.mark('zara', 'Zara Okonkwo')).toMatch(/^[\w-]{43}$/);
  expect(here.mark('zara', 'Zara Okonkw0')).not.toBe(here.mark('zara', 'Zara Okonkwo'));
  expect(here.mark('oren', 'Zara Okonkwo')).not.toBe(here.mark('zara', 'Zara Okonkwo'));
});

describe('a destroyed key', () => {
  test('cannot decrypt or encrypt, stays destroyed after a restart, and leaves no bytes behind', () => {
    const secrets = open();
    const sealed = secrets.seal('zara', 'Zara');
    const secret = readFileSync(keyFile('zara'), 'utf8').split('\n')[1] ?? '';
    secrets.destroy('zara');
    expect(secrets.open(sealed)).toBeUndefined();
    expect(open().open(sealed)).toBeUndefined();
    expect(() => open().seal('zara', 'again')).toThrow(/destroyed/);
    expect(() => open().mark('zara', 'again')).toThrow(/destroyed/);
    for (const file of files().filter((name) => statSync(join(directory, name)).isFile())) {
      expect(readFileSync(join(directory, file), 'utf8')).not.toContain(secret);
    }
  });

  test('is noticed by a replica that holds it in memory', () => {
    const clock = new SimulatedClock(0);
    const here = openSecretsDirectory(directory, { create: true, clock });
    const there = open();
    const sealed = here.seal('zara', 'Zara');
    there.destroy('zara');
    clock.advanceTo(2_000);
    expect(here.open(sealed)).toBeUndefined();
  });

  test('may be destroyed before it was ever used, and twice', () => {
    const secrets = open();
    secrets.destroy('zara');
    secrets.destroy('zara');
    expect(() => secrets.seal('zara', 'Zara')).toThrow(/destroyed/);
  });
});

describe('texts of many people', () => {
  const people = Array.from({ length: 100 }, (_, n) => ({ person: `p${n}`, text: `Name ${n}` }));

  test('are encrypted in one batch, each under its person’s key, and decrypt on every replica', () => {
    const sealed = open().sealAll(people) as string[];
    expect(sealed.map((one) => open().open(one))).toEqual(people.map(({ text }) => text));
    expect(files().filter((file) => file.endsWith('.pack'))).toHaveLength(1);
    const [first = '', second = ''] = sealed;
    expect(() => open().open(first.replace('.p0.', '.p1.'))).toThrow(KeyMissing);
    expect(() => open().open(first.slice(0, first.lastIndexOf('.')) + second.slice(second.lastIndexOf('.')))).toThrow(
      SealBroken,
    );
    expect(() => open().open(first.replace(/\.[0-9a-f]{32}-0\./, '.../service/issuer-0.'))).toThrow(SealBroken);
  });

  test('are destroyed one person at a time, for good, and nothing more is stored for an erased person', () => {
    const secrets = open();
    const sealed = secrets.sealAll(people) as string[];
    const again = secrets.sealAll(people.slice(0, 9)) as string[];
    secrets.destroy('p7');
    expect([sealed[7], again[7], sealed[6], again[8]].map((one) => open().open(one as string))).toEqual([
      undefined,
      undefined,
      'Name 6',
      'Name 8',
    ]);
    expect(
      open()
        .sealAll(people.slice(6, 9))
        .map((one) => one !== undefined),
    ).toEqual([true, false, true]);
  });
});

describe('key files', () => {
  test('are readable only by their owner', () => {
    open().seal('zara', 'Zara');
    expect(statSync(keyFile('zara')).mode & 0o777).toBe(0o600);
    expect(statSync(join(directory, 'person')).mode & 0o777).toBe(0o700);
  });

  test.each([
    ['truncated', (file: string) => truncateSync(file, 20)],
    ['emptied', (file: string) => truncateSync(file, 0)],
    [
      'changed',
      (file: string) =>
        writeFileSync(
          file,
          readFileSync(file, 'utf8').replace(/(?<=\n)./, (first) => (first === '_' ? '-' : '_')),
        ),
    ],
    ['something else', (file: string) => writeFileSync(file, 'hello')],
  ])('that are %s are refused with a named error and left unchanged', (_, damage) => {
    const sealed = open().seal('zara', 'Zara');
    damage(keyFile('zara'));
    const damaged = readFileSync(keyFile('zara'));
    expect(() => open().open(sealed)).toThrow(KeyFileDamaged);
    expect(() => open().seal('zara', 'x')).toThrow(KeyFileDamaged);
    expect(readFileSync(keyFile('zara'))).toEqual(damaged);
  });

  test('that are missing are reported, not treated as destroyed', () => {
    const sealed = open().seal('zara', 'Zara');
    rmSync(keyFile('zara'));
    expect(() => open().open(sealed)).toThrow(KeyMissing);
  });

  test('of the service are created once and kept, one per purpose', () => {
    const first = open();
    const second = open();
    expect(second.key('roll')).toEqual(first.key('roll'));
    expect(first.key('invitation')).not.toEqual(first.key('roll'));
    expect(first.key('roll')).toHaveLength(32);
  });

  test('cannot have a name that points outside their directory', () => {
    for (const name of ['../x', 'a/b', '', 'a.b']) {
      expect(() => open().seal(name, 'x')).toThrow(/not a person/);
      expect(() => open().key(name as never)).toThrow(/not a purpose/);
    }
  });

  test('are made once by processes that race for them', async () => {
    open();
    const module = new URL('../../../src/engine/runtime/secrets-directory.ts', import.meta.url).href;
    const code = `const { openSecretsDirectory } = await import(${JSON.stringify(module)});
      const secrets = openSecretsDirectory(${JSON.stringify(directory)}, { create: true });
      const sealed = Array.from({ length: 20 }, (_, n) => secrets.seal('person-' + n, 'p' + n));
      console.log(JSON.stringify([Buffer.from(secrets.key('issuer')).toString('hex'), sealed]));`;
    const runs = await Promise.all(
      Array.from({ length: 4 }, () => promisify(execFile)(process.execPath, ['--input-type=module', '-e', code])),
    );
    const results = runs.map(({ stdout }) => JSON.parse(stdout) as [string, string[]]);
    expect(new Set(results.map(([key]) => key)).size).toBe(1);
    const secrets = open();
    for (const [, sealed] of results)
      for (const [n, text] of sealed.entries()) expect(secrets.open(text)).toBe(`p${n}`);
    expect(files().filter((name) => name.includes('.draft-'))).toEqual([]);
  });
});

describe('the directory', () => {
  test('is not created automatically if replicas must share it', () => {
    expect(() => open(false)).toThrow(SecretsMissing);
    expect(existsSync(join(directory, 'service'))).toBe(false);
  });

  test('is not mixed with other things', () => {
    writeFileSync(join(directory, 'letters.txt'), 'dear');
    expect(() => open()).toThrow(/other things/);
  });
});
