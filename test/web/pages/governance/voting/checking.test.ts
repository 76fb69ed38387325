// What anybody can check: how a vote was counted, and whether a receipt is genuine.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { renderToString } from 'preact-render-to-string';
import type { Recount } from '#governance/counting/recount.ts';
import type { Certificate } from '#governance/proposal-state/certificate.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { CountPage } from '#web/pages/governance/counting/count.page.tsx';
import { hasPreferenceCycle, compareOptionPairs } from '#web/pages/governance/counting/count.ts';
import { passed, P } from '../../../../governance/village.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { recorded, type Past } from '../../../../support/given.ts';
import { tablesAfter } from '../../../../support/memory-tables.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { reader } from '../../../reader.ts';

describe('a closed vote', () => {
  let town: TestTown;
  let path = '';

  beforeAll(async () => {
    town = await openTown({ rules: { token: { days: 365 } } });
    const words = (option: string, title: string) => ({
      option,
      title,
      prose: 'As told.',
      measure: { kind: 'resolution' },
    });
    const { page } = await town.decides(
      { kind: 'choose-one', method: 'approval', options: [words('bench', 'A bench'), words('tree', 'A tree')] },
      ['bench', 'bench,tree', 'none'],
    );
    path = `/proposals/${page.key as string}/recount`;
  });
  afterAll(() => town.close());

  test('is counted again for members, step by step', async () => {
    const { text } = await (await browserOf(town.service, town.zara.id)).open(path);
    for (const said of [
      'We have counted again: the result is correct.',
      '3 members were on the roll',
      '3 votes count.',
      'A bench 2 2',
      'A tree 1 1',
      '“A bench” won',
    ])
      expect(text).toContain(said);
  });

  test('is shown to everybody else as it was announced', async () => {
    const { text } = await new Browser(town.service.url).open(path);
    expect(text).toContain('This is how it was counted.');
    expect(text).toContain('A bench 2 A tree 1');
    expect(text).not.toContain('Count it yourself');
  });

  test('gives receipts that anybody can check, and that do not reveal the ballot', async () => {
    const { zara } = town;
    const { body } = await zara.reads(path.replace('recount', 'ballot'), await town.head());
    const receipt = (await zara.reads(`/receipts/${body.position as number}`)).text;
    const anybody = new Browser(town.service.url);
    const genuine = await anybody.send('/receipts', { receipt });
    expect(genuine.text).toContain(
      `This receipt is genuine. Signature Our community signed it. Entry Entry ${body.position as number}, made on`,
    );
    expect(genuine.text).not.toContain('bench');
    expect(
      (await anybody.send('/receipts', { receipt: receipt.replace('"position":', '"position":1') })).text,
    ).toContain('This is not our receipt.');
    expect((await anybody.send('/receipts', { receipt: 'yes' })).text).toContain('This is not a receipt.');
  });
});

test('a recount that differs from the announced result says so, with the figure that differs', () => {
  const row = tablesAfter(protocolStatusView, recorded(passed as Past[]) as never).proposal.get(P) as ProposalRow;
  const certificate = row.certificate as Certificate & { yes: number };
  const recount: Recount = {
    proposal: P,
    round: 1,
    certificate,
    certificateHash: 'c',
    recounted: { ...certificate, yes: 4, ballotsHash: 'b' },
    agrees: false,
  };
  const html = renderToString(CountPage({ visit: reader(), row, certificate, recount, standing: undefined }));
  expect(html).toContain('the result differs from the announced one.');
  expect(html).toContain('<td class="n">5</td><td class="n"><b class="differs">4</b></td>');
});

test('options are compared in pairs, and a cycle is found', () => {
  const order = [['a'], ['b'], ['c']];
  const ranked = (pairwise: number[][]) => ({
    method: 'ranked' as const,
    options: ['a', 'b', 'c'],
    eligible: [],
    pairwise,
    paths: [],
    order,
  });
  const plain = compareOptionPairs(
    ranked([
      [0, 5, 6],
      [3, 0, 4],
      [2, 1, 0],
    ]),
  );
  expect(plain).toEqual([
    { ahead: 'a', behind: 'b', votes: 5, against: 3 },
    { ahead: 'a', behind: 'c', votes: 6, against: 2 },
    { ahead: 'b', behind: 'c', votes: 4, against: 1 },
  ]);
  expect(hasPreferenceCycle({ order }, plain)).toBe(false);
  expect(
    hasPreferenceCycle(
      { order },
      compareOptionPairs(
        ranked([
          [0, 7, 2],
          [1, 0, 6],
          [5, 2, 0],
        ]),
      ),
    ),
  ).toBe(true);
});
