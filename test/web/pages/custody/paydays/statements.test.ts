// What a statement says for the figures that a payday has stored.
import { expect, test } from '@jest/globals';
import { renderToString } from 'preact-render-to-string';
import type { PastChange, PaydayTerms, Statement } from '#custody/paydays/payday.events.ts';
import { StatementsPage } from '#web/pages/custody/paydays/statements.page.tsx';
import { textOf } from '../../../../support/plain-browser.ts';
import { reader, type Reading } from '../../../reader.ts';

const FIRST_EDITION: PaydayTerms = { until: 9, day: '2026-01-09', method: 'sold', costs: [] };
const TERMS = { ...FIRST_EDITION, edition: 2 };
const PET = { material: 'PET', unit: 'KGM' } as const;

type Shown = Partial<Statement> & { terms?: PaydayTerms; changes?: PastChange[] };

async function read({ terms = TERMS, changes = [], goods = [], pay = [] }: Shown, reading?: Reading): Promise<string> {
  const payday = { terms, changes, statements: [{ member: 'zara', goods, pay }] };
  return textOf(renderToString(await StatementsPage({ visit: reader(reading), payday, backHref: '/', notice: null })));
}

test('a statement that 2.0 recorded keeps its figures and its causes, and is not shown as a sum', async () => {
  const text = await read({
    terms: FIRST_EDITION,
    goods: [{ ...PET, brought: '60', late: '60', unpriced: '1.333', waiting: '5' }],
    pay: [
      { currency: 'BRL', corrections: [{ cause: 'returned', material: 'PET', amount: '-55' }], paid: '0', owes: '55' },
    ],
  });
  expect(text).toContain(
    'The buyer returned goods (PET) -R$55.00 To be taken off your next pay R$55.00 You get R$0.00',
  );
  expect(text).toMatch(
    /You brought Of that, entered late Sold, no price yet Still waits PET 60 kg 60 kg 1.333 kg 5 kg$/,
  );
});

test('the signed figures of a material add up to what waits now, whichever way each of them goes', async () => {
  const gains = { waited: '1000', unpricedBefore: '1', brought: '2', corrected: '4', made: '8', back: '16' };
  const uses = { paidAtOnce: '32', used: '64', soldEarlier: '128', sold: '256', lost: '3', unpriced: '5' };
  const reversed = { corrected: '-4', made: '-8', paidAtOnce: '-32', used: '-64', lost: '-3' };
  for (const figures of [{ waiting: '543' }, { ...reversed, waiting: '717' }]) {
    const text = await read({ goods: [{ ...PET, ...gains, ...uses, ...figures }] });
    const printed = Array.from(text.matchAll(/([+−]?[\d,]+) kg/g), ([, figure]) =>
      Number(figure!.replace(',', '').replace('−', '-')),
    );
    expect(printed).toHaveLength(13);
    expect(printed.pop()).toBe(Number(figures.waiting));
    expect(printed.reduce((sum, one) => sum + one)).toBe(Number(figures.waiting));
  }
});

test('litres and pieces keep their units, and the smallest and the largest figures all their digits', async () => {
  const goods = [
    { material: 'Oil', unit: 'LTR', waited: '123456789.000001', lost: '0.000001', waiting: '123456789' },
    { material: 'Pallets', unit: 'H87', brought: '1', waiting: '1' },
  ] as const;
  expect(await read({ goods })).toContain('You brought +1 piece Sold 0 pieces Waits now 1 piece');
  expect(await read({ goods }, { language: 'de' })).toMatch(/123\.456\.789 ,000 001 Liter .* −0 ,000 001 Liter/);
});

test('only the changes of her materials, and of what they were made of, are listed, each with its days', async () => {
  const changes: PastChange[] = [
    { ...PET, kind: 'late-load', days: ['2025-12-30', '2026-01-02'], moreDays: 3 },
    { material: 'Mixed', unit: 'KGM', kind: 'late-loss', days: ['2026-01-03'], products: ['Cans', 'PET'] },
    { material: 'Zinc', unit: 'KGM', kind: 'load-corrected', days: ['2026-01-04'] },
  ];
  const text = await read({ changes, goods: [{ ...PET, waited: '1', waiting: '1' }] });
  expect(text.split('since the last payday ')[1]).toBe(
    'Mixed, made into PET A loss of 3 January was entered late. ' +
      'PET Loads of 30 December 2025, 2 January and 3 later days were entered late.',
  );
});
