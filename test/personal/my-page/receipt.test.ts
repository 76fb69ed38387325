// A receipt proves that somebody did something, and not what.
import { createPublicKey, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { describe, expect, test } from '@jest/globals';
import { checkReceiptAgainstLog, buildReceiptStatement } from '#personal/my-page';
import {
  hasValidSignature,
  logOriginName,
  parseReceipt,
  signReceipt,
  createSigner,
  type Receipt,
  type Statement,
} from '#history/proofs';

const SEED = new Uint8Array(32).fill(3);
const signed = (stated: Statement, seed: Uint8Array) =>
  signReceipt(stated, createSigner(logOriginName(stated.community), seed));
const entry = { position: 7, time: 0, void: false, data: { choice: 'yes' }, metadata: { actor: 'zara' } };
const log = {
  readAll: (after: number) => (after === 6 ? [entry] : []),
  chainAt: (position: number) => `chain ${position}`,
};
const statement = buildReceiptStatement(log as never, 'mossgate', 7, 'zara') as Statement;

test('a receipt states the entry’s position, but not its content', () => {
  expect(statement).toEqual({
    format: 'biolithic-receipt-1',
    community: 'mossgate',
    position: 7,
    hash: 'chain 7',
    time: '1970-01-01T00:00:00.000Z',
  });
});

test('a receipt is given only to the person who made the entry', () => {
  expect(buildReceiptStatement(log as never, 'mossgate', 7, 'oren')).toBeUndefined();
  expect(buildReceiptStatement(log as never, 'mossgate', 8, 'zara')).toBeUndefined();
});

test('a receipt is the same each time, and no other statement fits its signature', () => {
  const receipt = signed(statement, SEED);
  expect(signed(statement, SEED)).toEqual(receipt);
  expect(hasValidSignature(receipt)).toBe(true);
  expect(hasValidSignature({ ...receipt, statement: { ...statement, position: 8 } })).toBe(false);
  expect(hasValidSignature({ ...receipt, key: signed(statement, new Uint8Array(32)).key })).toBe(false);
});

test('a receipt in the documented format stays valid, and can be checked from the documentation alone', () => {
  const [, shown = '{}'] =
    /```json\n(\{\s+"statement"[^`]+)```/.exec(
      readFileSync(new URL('../../../docs/formats.md', import.meta.url), 'utf8'),
    ) ?? [];
  const receipt = JSON.parse(shown) as Receipt;
  expect(hasValidSignature(receipt)).toBe(true);
  expect(signed(receipt.statement, new Uint8Array(32).fill(7))).toEqual(receipt);
  const canonical = JSON.stringify(
    Object.fromEntries(Object.entries(receipt.statement).toSorted(([a], [b]) => (a < b ? -1 : 1))),
  );
  const key = createPublicKey({ key: { kty: 'OKP', crv: 'Ed25519', x: receipt.key }, format: 'jwk' });
  expect(verify(null, Buffer.from(canonical), key, Buffer.from(receipt.signature, 'base64url'))).toBe(true);
});

describe('checking a receipt shows', () => {
  const community = '6f9ad4f8-6e5b-5f5e-9d5c-6b1f1f0f7a11';
  const hash = 'ab'.repeat(32);
  const receipt = signed({ ...statement, community, hash }, SEED);
  const checks = (shown: Receipt, { chain = hash, seed = SEED, here = community } = {}) =>
    checkReceiptAgainstLog(
      shown,
      { chainAt: (position) => (position === 7 ? chain : undefined) },
      createSigner(logOriginName(here), seed),
    );

  test('that it is ours, and that the log is unchanged', () => {
    expect(parseReceipt(JSON.stringify(receipt, undefined, 2))).toEqual(receipt);
    expect(checks(receipt)).toMatchObject({ signature: 'ours', isFromHere: true, isInLog: true });
  });

  test('that the log has been changed', () => {
    expect(checks(receipt, { chain: 'cd'.repeat(32) })).toMatchObject({ signature: 'ours', isInLog: false });
  });

  test('that it was made up, signed with another key, or is another community’s', () => {
    expect(checks({ ...receipt, statement: { ...receipt.statement, position: 8 } })).toMatchObject({
      signature: 'not-valid',
      isInLog: false,
    });
    expect(checks(receipt, { seed: new Uint8Array(32) })).toMatchObject({
      signature: 'with-another-key',
      isInLog: true,
    });
    expect(checks(receipt, { here: 'elsewhere' })).toMatchObject({
      signature: 'ours',
      isFromHere: false,
      isInLog: false,
    });
  });

  test.each([
    '',
    'yes',
    '{}',
    'null',
    '[]',
    '{"statement":null}',
    JSON.stringify({ ...receipt, key: '' }),
    JSON.stringify({ ...receipt, statement: { ...receipt.statement, position: '7' } }),
  ])('that the input is not a receipt: %s', (text) => {
    expect(parseReceipt(text)).toBeUndefined();
  });
});
