// The formats of docs/formats.md. The files in samples/ are what people have saved: never regenerate them.
import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { StoredRow } from '#event-log';
import { parseHash } from '#history/proofs/encoding.ts';
import {
  parsePublicKey,
  formatPublicKey,
  NotProven,
  verifyCheckpoint,
  verifyExcerpt,
  verifyNote,
  verifyProof,
  compareReceipt,
  parseReceipt,
  signNote,
  type Excerpt,
  type Receipt,
} from '#history/proofs';
import { isConsistent } from '#history/proofs/tree.ts';
import { signer, SmallLog, stranger } from './rows.ts';

const sample = (name: string): string => readFileSync(new URL(`samples/${name}`, import.meta.url), 'utf8');
const key = parsePublicKey(sample('key.txt'));
const excerpt = JSON.parse(sample('excerpt.json')) as Excerpt;
const receipt = parseReceipt(sample('receipt.json')) as Receipt;

/** The reason for a refusal, or undefined if there is none. Any other error fails the test. */
function flawOf(open: () => unknown): string | undefined {
  try {
    open();
    return undefined;
  } catch (error) {
    if (error instanceof NotProven) return error.flaw;
    throw error;
  }
}

/** The text with each of its characters changed in turn, and cut after each. */
const alterationsOf = (text: string): string[] =>
  Array.from({ length: text.length }, (_, at) => [
    text.slice(0, at) + String.fromCharCode(text.charCodeAt(at) ^ 1) + text.slice(at + 1),
    text.slice(0, at),
  ]).flat();

describe('a signed note', () => {
  test('from the C2SP specification opens with its key', () => {
    const vkey = 'example.com/foo+530d903a+AekyeRrm56hApGFkyQR4ZCbV54Id2LKaANYcrnKv3U2k';
    const signature = 'Uw2QOkn8srV1yJGh2VYRlL1Tnagv1YEq6TfXppzi2ONncAlTgK7Ztg1ERYNZXsYjOBH3mFXmRKuwHjG1Yu72IneyaQM=';
    const text = 'This is an example message.\n';
    expect(verifyNote(`${text}\n— example.com/foo ${signature}\n`, parsePublicKey(vkey))).toBe(text);
  });

  test('may carry other keys’ signatures, but needs ours', () => {
    const theirs = signNote('text\n', stranger);
    expect(verifyNote(signNote('text\n', signer) + theirs.slice('text\n\n'.length), key)).toBe('text\n');
    expect(flawOf(() => verifyNote(theirs, key))).toBe('other-key');
  });

  test('of another kind is not accepted as a checkpoint', () => {
    const note = signNote(`biolithic-case-file-1\n13\n${excerpt.hashes[0]}\n`, signer);
    expect(flawOf(() => verifyCheckpoint(note, key))).toBe('malformed');
  });
});

test('a key may be copied with line breaks, but not with a typing mistake', () => {
  const text = formatPublicKey(key);
  expect(parsePublicKey(` ${text.slice(0, 50)}\n${text.slice(50)} `)).toEqual(key);
  expect(new Set(alterationsOf(text).map((typed) => flawOf(() => parsePublicKey(typed))))).toEqual(new Set(['no-key']));
});

describe('the stored samples', () => {
  test('are reproduced exactly from the same rows', () => {
    expect(new SmallLog(13).excerpt([6, 7, 11])).toEqual(excerpt);
    expect(verifyExcerpt(excerpt, key).proofOf(6)).toBe(sample('entry-6.tlog-proof'));
  });

  test('verify, and agree with each other', () => {
    const later = verifyCheckpoint(sample('checkpoint.txt'), key);
    const { hashes } = JSON.parse(sample('consistency.json')) as { hashes: string[] };
    expect(isConsistent(verifyProof(receipt.proof ?? '', key), later, hashes.map(parseHash))).toBe(true);
    expect(compareReceipt(receipt, verifyExcerpt(excerpt, key), key)).toBe('same-history');
    expect(verifyProof(sample('entry-6.tlog-proof'), key)).toMatchObject({
      ...later,
      event: {
        position: 6,
        void: false,
        metadata: { actor: 'kim', onBehalfOf: 'meridian', touches: ['lot-1'] },
        data: { amount: 6, location: 'Praça <1>' },
      },
    });
  });

  test.each([
    ['checkpoint.txt', verifyCheckpoint],
    ['entry-6.tlog-proof', verifyProof],
  ])('are refused with any character changed, or cut anywhere: %s', (name, open) => {
    expect(alterationsOf(sample(name)).filter((text) => !flawOf(() => open(text, key)))).toEqual([]);
  });
});

describe('an excerpt', () => {
  const log = new SmallLog(70);

  test('proves any selection of entries, each entry alone, and the log’s root at each', async () => {
    const positions = log.rows.map(({ position }) => position);
    await fc.assert(
      fc.property(fc.subarray(positions, { maxLength: 8 }), (shown) => {
        const proven = verifyExcerpt(log.excerpt(shown), key);
        expect(proven.events.map(({ position }) => position)).toEqual(shown);
        expect(shown.map(proven.rootAt)).toEqual(shown.map((position) => log.head(position).root));
        expect(shown.map((position) => verifyProof(proven.proofOf(position) ?? '', key).event)).toEqual(proven.events);
      }),
      { seed: 6962, numRuns: 40 },
    );
  });

  test('never holds the keyed hash that keeps other entries from being guessed', () => {
    expect(JSON.stringify(log.excerpt([1, 2, 3]))).not.toContain('secret');
  });

  const [first, ...others] = excerpt.entries;
  const [chain = '', salt = '', text = ''] = first ?? [];
  test.each([
    ['a changed entry', { entries: [[chain, salt, text.replace('kim', 'lee')], ...others] }, 'not-in-history'],
    ['a dropped entry', { entries: others }, 'not-in-history'],
    ['an entry twice', { entries: [first, first, ...others] }, 'not-in-history'],
    ['entries out of order', { entries: excerpt.entries.toReversed() }, 'not-in-history'],
    ['a missing hash', { hashes: excerpt.hashes.slice(1) }, 'not-in-history'],
    ['a spare hash', { hashes: [...excerpt.hashes, chain] }, 'not-in-history'],
    ['an earlier checkpoint', { checkpoint: log.checkpoint(10) }, 'not-in-history'],
    ['a changed checkpoint', { checkpoint: excerpt.checkpoint.replace('\n13\n', '\n14\n') }, 'bad-signature'],
    ['an entry that is not JSON', { entries: [[chain, salt, '[6,']] }, 'malformed'],
    ['an entry that is not a list', { entries: [null] }, 'malformed'],
    ['no hashes', { hashes: undefined }, 'malformed'],
  ])('is refused with %s', (_, change, flaw) => {
    expect(flawOf(() => verifyExcerpt({ ...excerpt, ...change }, key))).toBe(flaw);
  });
});

describe('a receipt', () => {
  const { proof = '', ...older } = receipt;
  const against = (shown: Receipt, log: SmallLog, positions = [6]) =>
    compareReceipt(shown, verifyExcerpt(log.excerpt(positions), key), key);

  test('does not show what its entry says', () => {
    expect(verifyProof(proof, key)).not.toHaveProperty('event');
  });

  test('detects tampering before its entry, but not after it', () => {
    expect(against(receipt, new SmallLog(13, 2))).toBe('rewritten');
    expect(against(receipt, new SmallLog(13, 7))).toBe('same-history');
    expect(against(receipt, new SmallLog(13), [5])).toBe('not-shown');
  });

  test('detects tampering that leaves the chain hashes unchanged', () => {
    const forged = new SmallLog(13);
    forged.rows[1] = { ...(forged.rows[1] as StoredRow), data: '{}' };
    expect(against(older, forged)).toBe('same-hash');
    expect(against(receipt, forged)).toBe('rewritten');
  });

  test('issued before proofs existed stays valid', () => {
    expect(against(older, new SmallLog(13))).toBe('same-hash');
    expect(against(older, new SmallLog(13, 2))).toBe('rewritten');
  });

  test('is refused under another key, or with the proof of another log size', () => {
    const proven = verifyExcerpt(excerpt, key);
    expect(flawOf(() => compareReceipt(receipt, proven, stranger))).toBe('other-key');
    expect(flawOf(() => compareReceipt({ ...receipt, proof: sample('entry-6.tlog-proof') }, proven, key))).toBe(
      'malformed',
    );
  });
});
