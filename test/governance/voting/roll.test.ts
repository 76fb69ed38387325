// Sealing a roll with a Merkle root, and proving that somebody is on it.
import { createHash, createHmac } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { MembershipEvent, RegisterEvent } from '#community';
import { merkleRoot } from '#kernel';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalStream } from '#governance/proposal-state/proposal.ts';
import { RollEntries } from '#governance/voting/roll-entry.ts';
import { rollSealInquiry } from '#governance/voting/roll-seal.ts';
import {
  proveRollEntry,
  rootFromRollEntry,
  deriveRollSalt,
  computeRollSeal,
  buildRollTree,
  type RollEntry,
} from '#governance/voting/roll.ts';
import { catalogue } from '#registry.ts';
import { readLogAsOf } from '#runtime';
import { inquireIn } from '../../support/inquire.ts';
import { append } from '../../support/log-of.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import { frozen, inDeliberation, P } from '../village.ts';

const sha = (...parts: readonly Uint8Array[]): Buffer => createHash('sha256').update(Buffer.concat(parts)).digest();

/** RFC 6962, section 2.1, word for word: split at the largest power of two smaller than n. */
function mth(leaves: readonly Buffer[]): Buffer {
  const n = leaves.length;
  if (n === 0) return sha();
  if (n === 1) return leaves[0] as Buffer;
  let k = 1;
  while (k * 2 < n) k *= 2;
  return sha(Buffer.of(1), mth(leaves.slice(0, k)), mth(leaves.slice(k)));
}

describe('the Merkle root', () => {
  test('follows RFC 6962 for any number of leaves', async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array({ minLength: 32, maxLength: 32 }), { maxLength: 70 }), (entries) => {
        const leaves = entries.map((entry) => Buffer.from(entry));
        expect(merkleRoot(leaves)).toEqual(mth(leaves));
      }),
    );
  });

  test('matches the test vectors of Certificate Transparency', () => {
    const inputs = [
      '',
      '00',
      '10',
      '2021',
      '3031',
      '40414243',
      '5051525354555657',
      '606162636465666768696a6b6c6d6e6f',
    ].map((hex) => Buffer.from(hex, 'hex'));
    const leaves = inputs.map((input) => sha(Buffer.of(0), input));
    const root = (n: number) => merkleRoot(leaves.slice(0, n)).toString('hex');
    expect(root(0)).toBe('e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855');
    expect(root(1)).toBe('6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d');
    expect(root(2)).toBe('fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125');
    expect(root(3)).toBe('aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77');
    expect(root(8)).toBe('5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328');
  });
});

describe('a sealed roll', () => {
  const key = Buffer.alloc(32, 7);
  const persons = ['a', 'b', 'c'];

  test('does not depend on the order in which its people are found', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray(persons, { minLength: 3 }), (found) =>
        expect(computeRollSeal(key, 'p', found)).toEqual(computeRollSeal(key, 'p', persons)),
      ),
    );
  });

  test('changes with every person, proposal and key', () => {
    const roots = [
      computeRollSeal(key, 'p', persons),
      computeRollSeal(key, 'p', ['a', 'b', 'd']),
      computeRollSeal(key, 'p', ['a', 'b']),
      computeRollSeal(key, 'q', persons),
      computeRollSeal(Buffer.alloc(32, 8), 'p', persons),
    ];
    expect(new Set(roots.map(({ root }) => root)).size).toBe(roots.length);
    expect(computeRollSeal(key, 'p', [])).toEqual({ size: 0, root: sha().toString('hex') });
  });

  test('can be recomputed from a voter’s own salt, which nobody without the key can guess', () => {
    const salt = createHmac('sha256', key).update('p\na').digest();
    expect(deriveRollSalt(key, 'p', 'a')).toEqual(salt);
    expect(computeRollSeal(key, 'p', ['a']).root).toBe(sha(Buffer.of(0), salt, Buffer.from('a')).toString('hex'));
  });
});

describe('an entry on the roll', () => {
  const key = Buffer.alloc(32, 7);
  const persons = (count: number) =>
    Array.from({ length: count }, (_, n) => `person-${String((n * 7) % count).padStart(3, '0')}`);

  test('has a proof that leads to the sealed root, for everybody on a roll of any size', () => {
    for (let count = 1; count <= 40; count += 1) {
      const all = [...new Set(persons(count))];
      const { root, size } = computeRollSeal(key, 'p', all);
      const tree = buildRollTree(key, 'p', all);
      for (const person of all) {
        const entry = proveRollEntry(key, tree, person);
        expect(entry).toMatchObject({ person, size, root });
        expect(rootFromRollEntry(entry as RollEntry)).toBe(root);
      }
    }
  });

  test('does not exist for somebody off the roll, and proves nothing for another person, index, size or salt', () => {
    const all = persons(13);
    for (const stranger of ['person-0055', 'a stranger', 'stranger'])
      expect(proveRollEntry(key, buildRollTree(key, 'p', all), stranger)).toBeUndefined();
    expect(proveRollEntry(key, buildRollTree(key, 'p', []), 'stranger')).toBeUndefined();
    const entry = proveRollEntry(key, buildRollTree(key, 'p', all), 'person-005') as RollEntry;
    const forged: Partial<RollEntry>[] = [
      { person: 'person-006' },
      { index: 6 },
      { index: 13 },
      { size: 5 },
      { size: 29 },
      { salt: '0'.repeat(64) },
      { path: entry.path.slice(1) },
      { path: [...entry.path, '0'.repeat(64)] },
    ];
    for (const forgery of forged) expect(rootFromRollEntry({ ...entry, ...forgery })).not.toBe(entry.root);
    expect(proveRollEntry(key, buildRollTree(key, 'another', all), 'person-005')?.salt).not.toBe(entry.salt);
  });
});

describe('a roll in the log', () => {
  const key = Buffer.alloc(32, 7);
  const entered = Array.from({ length: 5 }, (_, n) => ({ person: `entered-${n}`, name: 'sealed' }));
  const roll = ['founder-1', 'missing-1', ...entered.slice(1).map(({ person }) => person)];
  let log: MemoryLog;
  let frozenAt: number;

  beforeEach(async () => {
    log = new MemoryLog();
    const admission: MembershipEvent = {
      type: 'MemberAdmitted',
      data: { person: 'founder-1', roles: ['member'], as: 'founder' },
    };
    const members: RegisterEvent = {
      type: 'MembersEntered',
      data: { import: 'i', part: 0, left: 0, members: entered },
    };
    const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
    await append(log, 'member-founder-1', admission);
    await append(log, 'register', members);
    await append(log, proposalStream(P), ...inDeliberation, {
      ...freeze,
      data: { ...freeze.data, corrections: { added: ['missing-1'], struck: ['entered-0'] } },
    });
    frozenAt = log.head().position;
    await append(log, 'register', {
      ...members,
      data: { ...members.data, members: [{ person: 'late-comer', name: 'sealed' }] },
    });
  });
  afterEach(() => log.shutdown());

  test('gets the same seal as a roll from the view, with individual members, register members and changes from objections', () => {
    expect(rollSealInquiry.answer(readLogAsOf(log, catalogue, log.head().position), { proposal: P, key })).toEqual(
      computeRollSeal(key, P, roll),
    );
  });

  test('is read once, however many people check their entries and however far the log has grown', async () => {
    const inquire = inquireIn(log, catalogue);
    let read = 0;
    const entries = new RollEntries({
      answer: (inquiry, asked, { asOf }) => ((read += 1), inquire(inquiry, asked, asOf)),
    });
    const { root, size } = computeRollSeal(key, P, roll);
    const sealed = { proposal: P, frozenAt, root };
    for (const person of roll) {
      const entry = await entries.proveEntry(person, sealed, key);
      expect(entry).toMatchObject({ person, size, root });
      expect(rootFromRollEntry(entry)).toBe(root);
    }
    await expect(entries.proveEntry('late-comer', sealed, key)).rejects.toMatchObject({
      name: 'NotOnRoll',
      details: { frozenAt },
    });
    expect(read).toBe(1);
    await expect(entries.proveEntry('founder-1', { ...sealed, root: '0'.repeat(64) }, key)).rejects.toMatchObject({
      name: 'RollDiffers',
      details: { found: root },
    });
  });
});
