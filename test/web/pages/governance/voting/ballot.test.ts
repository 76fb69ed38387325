// How a ballot form's fields become a choice, and how the browser seals it.
import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, test } from '@jest/globals';
import { sealBallot } from '#governance/voting/sealing.ts';
import { seal, sealWithContentKey } from '#web/browser/seal.ts';
import { encodeChoice } from '#web/kit/choice.ts';

interface Vector {
  vote: string;
  voter: string;
  length: number;
  threshold: number;
  keys: string[];
  ballot: string;
  contentKey: string;
  choice: string;
}

describe('a ballot form is read as a choice', () => {
  test.each([
    [{ choice: 'yes' }, 'yes'],
    [{ method: 'approval', approved: ['shed', 'garden'] }, 'shed,garden'],
    [{ method: 'approval' }, 'none'],
    [{ method: 'ranked', rank: { shed: '2', garden: '1', field: '2', 'status-quo': '' } }, 'garden>shed=field'],
    [{ method: 'ranked', rank: { shed: '', garden: '' } }, 'abstain'],
    [{ method: 'ranked', rank: { a: '10', b: '9' } }, 'b>a'],
    [{ choice: 'no     ' }, 'no'],
    [{ method: 'approval', approved: ['shed', '      '] }, 'shed'],
    [{ method: 'approval', approved: ['    ', '      '] }, 'none'],
    [{ method: 'ranked', rank: { a: '10', b: '9 ', c: '  ' } }, 'b>a'],
    [{}, ''],
  ])('%j: %s', (fields, choice) => {
    expect(encodeChoice(fields)).toBe(choice);
  });
});

test('the browser seals a ballot exactly as the service does, and matches the documented test vector', async () => {
  const vector = readFileSync(new URL('../../../../governance/privacy/sealed-ballot.json', import.meta.url), 'utf8');
  const { vote, voter, length, threshold, keys, ballot, contentKey, choice } = JSON.parse(vector) as Vector;
  const key = Uint8Array.from(Buffer.from(contentKey, 'base64url'));
  const trustees = keys.map((one) => ({ trustee: '', key: one }));
  expect(await sealWithContentKey(key, { length, threshold, trustees }, { vote, voter }, choice)).toBe(ballot);
  const alone = { length, threshold: 1, trustees: trustees.slice(0, 1) };
  expect(await sealWithContentKey(key, alone, { vote, voter }, 'no')).toBe(
    await sealBallot(alone, { vote, voter }, 'no', key),
  );
});

describe('when the browser’s cryptography fails', () => {
  const sealing = { length: 8, threshold: 1, trustees: [{ key: Buffer.alloc(32, 9).toString('base64url') }] };
  const whose = { vote: 'ferry', voter: 'mara' };
  afterEach(() => void Reflect.deleteProperty(crypto.subtle, 'importKey'));

  /** @returns the keys that are imported from now on */
  function failing(times: number): Uint8Array<ArrayBuffer>[] {
    const keys: Uint8Array<ArrayBuffer>[] = [];
    const importKey = crypto.subtle.importKey.bind(crypto.subtle) as (...given: unknown[]) => Promise<unknown>;
    Object.assign(crypto.subtle, {
      importKey: (format: string, key: Uint8Array<ArrayBuffer>, ...rest: unknown[]) =>
        keys.push(key) <= times ? Promise.reject(new Error('OperationError')) : importKey(format, key, ...rest),
    });
    return keys;
  }

  test('after one failure, the ballot is sealed on a retry with a new key', async () => {
    const keys = failing(1);
    const ballot = await seal(sealing, whose, 'yes');
    expect(keys[1]).not.toEqual(keys[0]);
    expect(ballot).toBe(await sealWithContentKey(keys[1] as Uint8Array<ArrayBuffer>, sealing, whose, 'yes'));
  });

  test('after repeated failures, sealing gives up', async () => {
    failing(Infinity);
    await expect(seal(sealing, whose, 'yes')).rejects.toThrow('OperationError');
  });
});
