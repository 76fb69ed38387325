// Checking a documentary. The sample is a download without its style, signed again. Every later version must accept it.
import { mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from '@jest/globals';
import { unzipSync, zipSync } from 'fflate';
import {
  checkBundle,
  filesInFolder,
  filesInZip,
  RECORD,
  SIGNATURE,
  signedTextFor,
  SUMS,
  type BundledFile,
} from '#chronicle/documentaries/bundle';
import { summariseBundle } from '#web/pages/chronicle/documentaries';
import { parsePublicKey, NotProven, signNote, createSigner } from '#history/proofs';
import { catalogue } from '#registry.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { unpack } from './town.ts';

const SAMPLE = fileURLToPath(new URL('samples/documentary.zip', import.meta.url));
const KEY = parsePublicKey(readFileSync(new URL('samples/key', import.meta.url), 'utf8'));
const ZIP = readFileSync(SAMPLE);
const FILES = unzipSync(ZIP);
const TEXT = Buffer.from('<p>Send us money.');

const scratch = temporaryDirectory();
afterAll(() => scratch.remove());

async function verdict(files: Promise<BundledFile[]> | BundledFile[]): Promise<string> {
  try {
    const checked = await checkBundle(await files, KEY, catalogue);
    return 'alterations' in checked
      ? checked.alterations.map(({ how, path }) => `${how} ${path}`).join(', ')
      : 'genuine';
  } catch (error) {
    if (error instanceof NotProven) return error.flaw;
    throw error;
  }
}

const ofFiles = (files: Readonly<Record<string, Uint8Array | undefined>>) =>
  verdict(Object.entries(files).flatMap(([path, bytes]) => (bytes ? [{ path, content: () => [bytes] }] : [])));

function ofZip(bytes: Uint8Array): Promise<string> {
  writeFileSync(join(scratch.path, 'copy.zip'), bytes);
  return verdict(filesInZip(join(scratch.path, 'copy.zip')));
}

function flipped(bytes: Uint8Array, at: number): Buffer {
  const copy = Buffer.from(bytes);
  copy.writeUInt8(copy.readUInt8(at) ^ 1, at);
  return copy;
}

test('the sample is genuine, and its proven entries are told apart from its signed figures', async () => {
  const checked = await checkBundle(await filesInZip(SAMPLE), KEY, catalogue);
  if ('alterations' in checked) throw new Error(JSON.stringify(checked));
  const lists = Object.fromEntries(summariseBundle(checked).lists);
  expect(lists['Proven entries']).toContainEqual(
    expect.stringContaining('3 yes, 0 no and 0 abstaining, with 6 on the roll. It passed.'),
  );
  expect(lists['Signed figures']).toContainEqual(expect.stringContaining('Taken in: 1,200 kg'));
});

describe('the files', () => {
  const listed = Object.keys(FILES).filter((path) => path !== SIGNATURE);

  test.each(listed)('%s cannot be changed or removed', async (path) => {
    expect(await ofFiles({ ...FILES, [path]: flipped(FILES[path] as Uint8Array, 0) })).toBe(`changed ${path}`);
    expect(await ofFiles({ ...FILES, [path]: undefined })).toBe(path === SUMS ? 'malformed' : `missing ${path}`);
  });

  test('every alteration is named at once', async () => {
    expect(await ofFiles({ ...FILES, 'index.html': TEXT, 'check.html': undefined, 'donate.html': TEXT })).toBe(
      'changed index.html, missing check.html, added donate.html',
    );
  });

  test('no byte of the signature can be changed, and no line added', async () => {
    const note = FILES[SIGNATURE] as Uint8Array;
    for (let at = 0; at < note.length; at++)
      expect(await ofFiles({ ...FILES, [SIGNATURE]: flipped(note, at) })).not.toBe('genuine');
    const longer = Buffer.concat([note, Buffer.from('— other AAAAAAAA\n')]);
    expect(await ofFiles({ ...FILES, [SIGNATURE]: longer })).toBe(`changed ${SIGNATURE}`);
  });

  test('signing them again with another key of the same name does not help', async () => {
    const note = signNote(signedTextFor(FILES[SUMS] as Uint8Array), createSigner(KEY.name, Buffer.alloc(32)));
    expect(await ofFiles({ ...FILES, [SIGNATURE]: Buffer.from(note) })).toBe('other-key');
  });

  test('files that a Mac leaves on a USB stick are not an alteration, but a page hidden among them is', async () => {
    const litter = { '.DS_Store': TEXT, '._index.html': TEXT, '._proof': TEXT };
    expect(await ofFiles({ ...FILES, ...litter })).toBe('genuine');
    expect(await ofFiles({ ...FILES, ...litter, '._donate.html': TEXT })).toBe('added ._donate.html');
  });
});

describe('a folder', () => {
  test('is genuine, even when checked from its parent folder, until a file is replaced by a link', async () => {
    const outer = join(scratch.path, 'stick');
    const inner = join(scratch.path, 'stick', 'our-year');
    mkdirSync(outer);
    unpack(ZIP, inner);
    expect([await verdict(filesInFolder(inner)), await verdict(filesInFolder(outer))]).toEqual(['genuine', 'genuine']);
    writeFileSync(join(scratch.path, 'elsewhere'), FILES[RECORD] as Uint8Array);
    rmSync(join(inner, RECORD));
    symlinkSync(join(scratch.path, 'elsewhere'), join(inner, RECORD));
    expect(await verdict(filesInFolder(inner))).toBe(`changed ${RECORD}`);
  });
});

describe('a zip', () => {
  test('can be packed again, with or without compression', async () => {
    expect(await ofZip(zipSync({ 'our-year': FILES }))).toBe('genuine');
    expect(await ofZip(zipSync(FILES, { level: 0 }))).toBe('genuine');
  });

  test('with two files of the same name is reported as having an added file', async () => {
    const twice = Buffer.from(zipSync({ ...FILES, 'indey.html': TEXT })).toString('latin1');
    expect(await ofZip(Buffer.from(twice.replaceAll('indey.html', 'index.html'), 'latin1'))).toBe('added index.html');
  });

  test.each([
    ['is empty', Buffer.alloc(0)],
    ['is cut short', ZIP.subarray(0, -100)],
    ['has something before it', Buffer.concat([zipSync({ 'donate.html': TEXT }), ZIP])],
    ['has something after it', Buffer.concat([ZIP, TEXT])],
    ['names a file differently in its two headers', flipped(ZIP, ZIP.indexOf('index.html'))],
    ['has damaged data', flipped(ZIP, 100)],
    ['gives a file a second name', zipSync(FILES, { extra: { 0x7075: TEXT } })],
    ['holds links', zipSync(FILES, { os: 3, attrs: 0o120777 << 16 })],
  ])('that %s is refused', async (_, bytes) => {
    expect(await ofZip(bytes)).toBe('malformed');
  });
});
