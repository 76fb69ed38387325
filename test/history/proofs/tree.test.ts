// The log's Merkle tree: RFC 6962's proofs, and the cached blocks that make them fast.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { StoredRow } from '#event-log';
import { leafHash, merkleRoot, rootOfPath } from '#kernel';
import { ROWS_PER_BLOCK, LogTree } from '#history/proofs/log-tree.ts';
import { readCache, writeCache } from '#history/proofs/tree-cache.ts';
import { consistencySpans, undisclosedSpans, inclusionSpans, isConsistent, type Span } from '#history/proofs/tree.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { SmallLog } from './rows.ts';

const SEEDED = { seed: 6962, numRuns: 60 };
const log = new SmallLog(34 * ROWS_PER_BLOCK + 13);

/** A size of the log, and a position within it. */
const within = fc
  .integer({ min: 1, max: log.rows.length })
  .chain((size) => fc.record({ size: fc.constant(size), position: fc.integer({ min: 1, max: size }) }));

describe('the test vectors of Certificate Transparency', () => {
  const leaves = [
    '',
    '00',
    '10',
    '2021',
    '3031',
    '40414243',
    '5051525354555657',
    '606162636465666768696a6b6c6d6e6f',
  ].map((leaf) => leafHash(Buffer.from(leaf, 'hex')));
  /** Eight bytes of each hash are plenty to tell them apart. */
  const hashesOf = (spans: readonly Span[]) =>
    spans.map((span) => merkleRoot(leaves.slice(...span)).toString('hex', 0, 8));

  test.each([
    [0, 1, []],
    [0, 8, ['96a296d224f285c6', '5f083f0a1a33ca07', '6b47aaf29ee3c2af']],
    [5, 8, ['bc1a0643b12e4d2d', 'ca854ea128ed050b', 'd37ee418976dd957']],
    [2, 3, ['fac54203e7cc696c']],
    [1, 5, ['6e340b9cffb37a98', '5f083f0a1a33ca07', 'bc1a0643b12e4d2d']],
  ])('give the path of leaf %i of %i', (index, size, path) => {
    expect(hashesOf(inclusionSpans(index, size))).toEqual(path);
  });

  test.each([
    [1, 1, []],
    [1, 8, ['96a296d224f285c6', '5f083f0a1a33ca07', '6b47aaf29ee3c2af']],
    [6, 8, ['0ebc5d3437fbe2db', 'ca854ea128ed050b', 'd37ee418976dd957']],
    [2, 5, ['5f083f0a1a33ca07', 'bc1a0643b12e4d2d']],
    [6, 7, ['0ebc5d3437fbe2db', 'b08693ec2e721597', 'd37ee418976dd957']],
  ])('give the consistency proof from %i to %i', (earlier, size, proof) => {
    expect(hashesOf(consistencySpans(earlier, size))).toEqual(proof);
  });
});

test('an inclusion proof leads to the root from its own leaf, and from no other index', async () => {
  await fc.assert(
    fc.property(within, ({ size, position }) => {
      const index = position - 1;
      const leaf = log.rootOf([index, position]);
      const path = inclusionSpans(index, size).map(log.rootOf);
      const { root } = log.head(size);
      expect(rootOfPath(leaf, index, size, path)).toEqual(root);
      expect(rootOfPath(leaf, index + 1, size, path)).not.toEqual(root);
      expect(rootOfPath(leaf, index, size, [...path, leaf])).toBeUndefined();
    }),
    SEEDED,
  );
});

test('a consistency proof holds between any two sizes, but not with a hash changed, dropped or added', () => {
  const other = Buffer.alloc(32);
  for (let size = 1; size <= 20; size += 1) {
    for (let from = 1; from <= size; from += 1) {
      const earlier = log.head(from);
      const later = log.head(size);
      const proof = consistencySpans(from, size).map(log.rootOf);
      const altered = [[...proof, other], ...proof.flatMap((_, at) => [proof.with(at, other), proof.toSpliced(at, 1)])];
      expect(isConsistent(earlier, later, proof)).toBe(true);
      expect(altered.filter((one) => isConsistent(earlier, later, one))).toEqual([]);
      expect(isConsistent({ ...earlier, root: other }, later, proof)).toBe(false);
      expect(isConsistent(earlier, { ...later, root: other }, proof)).toBe(false);
    }
  }
});

describe('the tree of blocks', () => {
  const place = temporaryDirectory();
  const file = join(place.path, 'tree.cache');
  afterAll(() => place.remove());

  function cached(of: SmallLog): LogTree {
    const tree = new LogTree();
    tree.hashBlocksUpTo(of, of.rows.length);
    writeCache(file, tree.blockRoots(of));
    return new LogTree(readCache(file));
  }

  test('gives the same hashes as the whole tree, in whatever order sizes are asked for', async () => {
    await fc.assert(
      fc.property(fc.array(within, { maxLength: 4 }), (questions) => {
        const tree = new LogTree();
        for (const { size, position } of questions) {
          tree.hashBlocksUpTo(log, size);
          const spans = [
            ...undisclosedSpans([position - 1], size),
            ...consistencySpans(position, size),
            [0, size] as const,
          ];
          expect(
            Buffer.concat(spans.map((span) => tree.rootOf(log, span))).equals(Buffer.concat(spans.map(log.rootOf))),
          ).toBe(true);
        }
      }),
      { ...SEEDED, numRuns: 15 },
    );
  });

  test('reads only the rows after its cache, and each of them once', () => {
    const tree = cached(log);
    log.rowsRead = 0;
    for (const size of [34 * ROWS_PER_BLOCK + 6, 34 * ROWS_PER_BLOCK + 13])
      expect(tree.rootOf(log, [0, size])).toEqual(log.head(size).root);
    expect(log.rowsRead).toBe(13);
  });

  test('detects that its cache does not match a rewritten or restored log', () => {
    const tree = cached(log);
    expect(
      [log, new SmallLog(log.rows.length, 3), new SmallLog(ROWS_PER_BLOCK)].map((one) => tree.wasBuiltFrom(one)),
    ).toEqual([true, false, false]);
  });

  test('ignores a cache that is damaged, cut or missing', () => {
    cached(log);
    const bytes = readFileSync(file);
    for (const damaged of [bytes.with(40, (bytes[40] as number) ^ 1), bytes.subarray(0, -32), Buffer.alloc(0)]) {
      writeFileSync(file, damaged);
      expect(readCache(file)).toBeUndefined();
    }
    expect(readCache(join(place.path, 'missing'))).toBeUndefined();
  });

  test('refuses to prove a row that was altered after its block was hashed', () => {
    const altered = new SmallLog(ROWS_PER_BLOCK);
    const tree = cached(altered);
    altered.rows[4] = { ...(altered.rows[4] as StoredRow), data: '{}' };
    expect(() => tree.rootOf(altered, [5, 6])).toThrow(
      `an entry from 1 to ${ROWS_PER_BLOCK} is missing or was altered`,
    );
  });
});
