// Verifying stored case files, and files that somebody has tampered with.
import { hash as hashOf } from 'node:crypto';
import { describe, expect, test } from '@jest/globals';
import { readSignedBlock, verifyCaseFile, MAX_FILE_BYTES, streamCaseFile, type Block } from '#history/case-files';
import { leafHash, Rejection } from '#kernel';
import { buildCaseFileReport } from '#web/pages/history/case-files';
import {
  parseEntryEvent,
  parsePublicKey,
  formatPublicKey,
  leafOfEntry,
  signCheckpoint,
  signNote,
  createSigner,
  type Entry,
} from '#history/proofs';
import { undisclosedSpans, PartialTree } from '#history/proofs/tree.ts';
import { catalogue } from '#registry.ts';
import { EVIDENCE_SAMPLE, MEETING_SAMPLE, NAMED_SAMPLE, sample, SAMPLE_KEY, TABLE_SAMPLE } from './samples.ts';

function verdictOn(file: Buffer | string, key = SAMPLE_KEY): string {
  try {
    verifyCaseFile(Buffer.from(file), key, catalogue);
    return 'genuine';
  } catch (error) {
    if (error instanceof Rejection) return error.name;
    throw error;
  }
}

const reportOn = (file: Buffer, key = SAMPLE_KEY) =>
  buildCaseFileReport(verifyCaseFile(file, key, catalogue).summary, 'en');
const accountIn = (file: Buffer, key = SAMPLE_KEY): string =>
  reportOn(file, key)
    .account.flatMap(({ heading, paragraphs }) => [heading, ...paragraphs])
    .map((one) => (typeof one === 'string' ? one : one.quote))
    .join(' ');

describe('a file from an earlier version still verifies', () => {
  test.each([
    ['vote', '7 yes, 3 no and 2 abstaining, with 125 on the roll'],
    ['lot', '12.5 kg of glass cullet, owned by Biolithic Estuary'],
    ['handover', 'The offer was accepted. It happened on Saturday 30 December 2147'],
    ['refusal', 'Aurelia Commodities was not allowed to have 21.2 kg of biosilk'],
  ] as const)('for a %s', (kind, outcome) => {
    expect(accountIn(sample(kind))).toContain(outcome);
  });

  test('for a dispute with names and statements, which are marked as signed by the service but not proven', () => {
    const { file, key } = NAMED_SAMPLE;
    expect(accountIn(file, key)).toMatch(
      /^The complaint Noor Haddad, .* We paid for 500 kg.* Ama Adeyemi, .* two pallets.* Rosa Petrov upheld .* corrected to 455 kg\.$/,
    );
    expect(reportOn(file, key).word).toContainEqual(expect.stringContaining('People’s names'));
    expect(verdictOn(String(file).replaceAll('We paid for 500', 'We paid for 900'), key)).toBe('CaseFileChanged');
  });

  test('for a dispute with evidence, and for its lot', () => {
    const { file, ofLot, key } = EVIDENCE_SAMPLE;
    expect(reportOn(file, key).checked).toContain('The photo is the copy that the service signed.');
    expect(accountIn(ofLot, key)).toMatch(/Dispute: A handover of 12,000 kg .* was rejected .* Person A, .* Judge 1/);
  });

  test('and its vote and refusal are still recomputed rather than trusted', () => {
    expect(reportOn(sample('vote')).checked).toContainEqual(expect.stringContaining('Counted again'));
    expect(reportOn(sample('refusal')).checked).toContainEqual(expect.stringContaining('at the time forbid it'));
  });
});

describe('a file is refused, with the reason', () => {
  const file = sample('handover');
  const signature = file.lastIndexOf('<!--\n');

  function changedAt(index: number): Buffer {
    const changed = Buffer.from(file);
    changed[index] = (file[index] as number) ^ 1;
    return changed;
  }

  test('if a byte of its text or data is changed', () => {
    for (let index = 64; index < signature; index += 97) expect(verdictOn(changedAt(index))).toBe('CaseFileChanged');
  });

  test('if any byte of its first line or its signature is changed', () => {
    for (const index of file.keys())
      if (index < 64 || index >= signature)
        expect([index, verdictOn(changedAt(index))]).not.toEqual([index, 'genuine']);
  });

  test('if it is cut short, or anything follows its signature', () => {
    for (const length of [300, signature, file.length - 1])
      expect(verdictOn(file.subarray(0, length))).toBe('CaseFileCut');
    expect(verdictOn(`${String(file)}<p>The buyer was right.</p>`)).toBe('CaseFileCut');
  });

  test('if a second signature line smuggles text onto the page', () => {
    const smuggled = String(file).replace(/-->\n$/, '— --><h1>Upheld</h1><!-- AAAAAAAA\n-->\n');
    expect(verdictOn(smuggled)).toBe('CaseFileCut');
  });

  test('if the key is the wrong one, or is not a key', () => {
    expect(verdictOn(file, formatPublicKey(createSigner(parsePublicKey(SAMPLE_KEY).name, Buffer.alloc(32, 7))))).toBe(
      'CaseFileOtherKey',
    );
    expect(verdictOn(file, SAMPLE_KEY.slice(0, -1))).toBe('NotAPublicKey');
  });

  test('if it is not a case file, or is too large', () => {
    expect(['', '<!doctype html><p>Minutes', '\0'.repeat(1000)].map((text) => verdictOn(text))).toEqual(
      Array(3).fill('NotACaseFile'),
    );
    expect(verdictOn(Buffer.alloc(MAX_FILE_BYTES + 1))).toBe('CaseFileTooLarge');
  });
});

interface Forgery {
  readonly without?: string;
  readonly changes?: (block: Block) => object;
  readonly page?: string;
  readonly key?: string;
}

describe('a file that a dishonest service has signed', () => {
  const indexesOf = (entries: readonly Entry[]) => entries.map((entry) => parseEntryEvent(entry).position - 1);

  /** Signs a sample again with `changes`, and with correct hashes for the entries that it keeps. */
  function verdictOnForged(
    file: Buffer,
    { without, changes, page = '<p>Trust us.', key = SAMPLE_KEY }: Forgery,
  ): string {
    const signer = createSigner(parsePublicKey(key).name, Buffer.alloc(32, 1));
    const block = readSignedBlock(file, parsePublicKey(key));
    const { size, root } = verifyCaseFile(file, key, catalogue).excerpt;
    const tree = new PartialTree();
    const indexes = indexesOf(block.entries);
    indexes.forEach((index, at) => tree.set([index, index + 1], leafHash(leafOfEntry(block.entries[at] as Entry))));
    [...undisclosedSpans(indexes, size)].forEach((span, at) =>
      tree.set(span, Buffer.from(block.hashes[at] ?? '', 'base64')),
    );

    const dropped = block.entries.findLast((entry) => parseEntryEvent(entry).type === without);
    const entries = block.entries.filter((entry) => entry !== dropped);
    const hashes = [...undisclosedSpans(indexesOf(entries), size)].map(
      (span) => tree.rootOf(span)?.toString('base64') ?? '',
    );
    const forged = { ...block, entries, hashes, checkpoint: signCheckpoint({ size, root }, signer) };
    const sealed = [
      ...streamCaseFile(page, { ...forged, ...changes?.(forged) }, (text) => signNote(text, signer), []),
    ].join('');
    return verdictOn(sealed, formatPublicKey(signer));
  }

  test('passes if nothing in it was changed', () => {
    expect(verdictOnForged(sample('vote'), {})).toBe('genuine');
  });

  test.each(['governance.ballot-cast.v2', 'community.member-admitted.v1'])(
    'is refused if a vote lacks a %s',
    (without) => {
      expect(verdictOnForged(sample('vote'), { without })).toBe('CaseFileContradicts');
    },
  );

  test('is refused if a vote at the council’s table lacks its second witness', () => {
    const { file, key } = TABLE_SAMPLE;
    expect(verdictOnForged(file, { key })).toBe('genuine');
    expect(verdictOnForged(file, { key, without: 'governance.council-vote-confirmed.v1' })).toBe('CaseFileContradicts');
  });

  test('is refused if a yes was turned into a no', () => {
    const changes = ({ entries }: Block) => ({
      entries: entries.map(([chain, salt, text]) => [chain, salt, text.replace('"choice":"yes"', '"choice":"no"')]),
    });
    expect(verdictOnForged(sample('vote'), { changes })).toBe('CaseFileNotInHistory');
  });

  test('is refused if its holder does not match the lot’s history', () => {
    const changes = ({ stated }: Block) => ({ stated: { ...stated, holding: { ...stated.holding, custodian: 'me' } } });
    expect(verdictOnForged(sample('lot'), { changes })).toBe('CaseFileContradicts');
  });

  test('is refused if a dispute in a lot’s file lacks an opinion, or its handover has another amount', () => {
    const { ofLot, key } = EVIDENCE_SAMPLE;
    const changes = ({ stated }: Block) => {
      const offers = Object.keys(stated.offers ?? {}).map((transfer) => [transfer, { amount: '1', unit: 'KGM' }]);
      return { stated: { ...stated, offers: Object.fromEntries(offers) } };
    };
    expect(verdictOnForged(ofLot, { key })).toBe('genuine');
    for (const forgery of [{ without: 'cases.case-opinion-given.v1' }, { changes }])
      expect(verdictOnForged(ofLot, { key, ...forgery })).toBe('CaseFileContradicts');
  });

  describe('with evidence', () => {
    const { file, key } = EVIDENCE_SAMPLE;
    const [photo = '', ticket = ''] = String(file).match(/<(img src|a href)="data:[^>]+>/g) ?? [];
    const other = `<a href="data:text/plain;base64,${btoa('Ticket 4411: 11,000 kg')}">`;

    test('passes with its photo and its document', () => {
      expect(verdictOnForged(file, { key, page: photo + ticket })).toBe('genuine');
    });

    test.each([
      ['is missing', photo],
      ['was swapped', photo + other],
      ['is not listed', photo + ticket + other],
    ])('is refused if a document %s', (_, page) => {
      expect(verdictOnForged(file, { key, page })).toBe('CaseFileWrongEvidence');
    });

    test.each(['hash', 'cleaned'])(
      'is refused if it gives another document as the %s of an attached one',
      (property) => {
        const swapped = { [property]: hashOf('sha256', 'Ticket 4411: 11,000 kg') };
        const changes = ({ disclosed }: Block) => ({
          disclosed: {
            ...disclosed,
            evidence: disclosed?.evidence?.with(1, { ...disclosed.evidence[1]!, ...swapped }),
          },
        });
        expect(verdictOnForged(file, { key, page: photo + other, changes })).toBe('CaseFileWrongEvidence');
      },
    );
  });

  test.each([
    ['NotACaseFile', JSON.parse(`${'['.repeat(100)}${']'.repeat(100)}`) as unknown],
    ['CaseFileTooLarge', Array(1_600_000).fill(0)],
  ])('is refused as %s if its block or an entry is too deep or too wide to be parsed safely', (verdict, extra) => {
    const inEntry = () => ({ entries: [['', '', `[1,"a",0,"a","a",0,false,"a",null,[],${JSON.stringify(extra)}]`]] });
    expect(verdictOnForged(sample('lot'), { changes: () => ({ extra }) })).toBe(verdict);
    expect(verdictOnForged(sample('lot'), { changes: inEntry })).toBe(verdict);
  });

  test('passes with any number of brackets and quotes in its texts', () => {
    expect(verdictOnForged(sample('lot'), { changes: () => ({ title: '"[\\'.repeat(200) }) })).toBe('genuine');
  });

  test.each([
    { kind: 'planet' },
    { disclosed: { people: {}, statements: { 1: {} } } },
    { disclosed: { people: {}, statements: {}, evidence: [{ leftOut: 'toString' }] } },
    { wording: { labels: {}, matters: {}, loans: {}, grounds: [{}] } },
    { wording: { labels: { a: { part: 'person', number: -1 } }, matters: {}, loans: {}, grounds: [] } },
    { entries: 7 },
    { stated: { view: 'member', loads: null } },
    { position: 1 },
  ])('is refused without a crash if its data has %j', (nonsense) => {
    expect(verdictOnForged(sample('vote'), { changes: () => nonsense })).toBe('NotACaseFile');
  });
});

test('a stored file of a meeting says what was first agreed, who changed it and who objected', () => {
  const { summary } = verifyCaseFile(MEETING_SAMPLE.file, MEETING_SAMPLE.key, catalogue);
  expect(buildCaseFileReport(summary, 'en').outcome).toEqual(
    expect.arrayContaining([
      'We agreed: Count the cash once',
      'Changed by Zara on 3 March 2026, 10:00. Before, it read: “Count the cash twice”',
      'Iva objected on 3 March 2026: We said twice.',
      'Approved at “Next round” on 3 March 2026, confirmed by Oren.',
    ]),
  );
});

test('a stored file of a vote at the table marks the disowned round, and calls everybody by their letter', () => {
  const outcome = reportOn(TABLE_SAMPLE.file, TABLE_SAMPLE.key).outcome.join(' ');
  expect(outcome).toMatch(/because a councillor disowned it.*Person [A-Z] said: “That was not my vote.”/);
  expect(outcome).not.toMatch(/[Pp]erson \d/);
});
