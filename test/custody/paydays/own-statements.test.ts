// What a member's own statement tells of its payday.
import { expect, test } from '@jest/globals';
import { listOwnStatements } from '#custody/paydays/own-statements.ts';
import type { PastChange, PaydayEvent, PaydayTerms, Statement } from '#custody/paydays/payday.events.ts';
import { paydaysView } from '#custody/paydays/paydays.view.ts';
import { recorded } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';

const LATE = { unit: 'KGM', kind: 'late-load', days: ['2026-06-01'] } as const;
const CHANGES: PastChange[] = [
  { ...LATE, material: 'copper' },
  { ...LATE, material: 'cable', products: ['copper'] },
  { ...LATE, material: 'tin' },
  { ...LATE, material: 'paper' },
];
const TERMS: PaydayTerms = {
  until: 1,
  day: '2026-06-21',
  method: 'weight',
  share: { amount: '100.00', currency: 'BRL' },
  costs: [{ amount: '10.00', currency: 'BRL', of: '500.00' }],
  postponed: ['a-sale'],
};
const IVA: Statement = {
  member: 'iva',
  goods: [{ material: 'copper', unit: 'KGM', waiting: '5' }],
  pay: [{ currency: 'BRL', paid: '3.00', corrections: [{ cause: 'not-stated', material: 'tin', amount: '3.00' }] }],
};

function readOwn(statement: Statement, changes = CHANGES) {
  const events = recorded<PaydayEvent>([
    { type: 'PaydayRecorded', data: { payday: 'june', terms: TERMS, totals: [], debts: [], changes, statements: 1 } },
    { type: 'MemberPaid', data: { payday: 'june', ...statement, left: 0 } },
  ]);
  return listOwnStatements(tablesAfter(paydaysView, events), statement.member, {}).rows[0];
}

test('she is told of changes to her materials, to what they were made of, and to those of her corrections', () => {
  expect(readOwn(IVA)?.changes.map(({ material }) => material)).toEqual(['copper', 'cable', 'tin']);
});

test('she is told nothing of the sales, nor of an amount that she had no part in', () => {
  expect(readOwn(IVA)?.terms).toEqual({ until: 1, day: '2026-06-21', method: 'weight' });
});

test('if her share was corrected, she is told of corrected loads of any material', () => {
  const corrected: PastChange = { ...LATE, material: 'glass', kind: 'load-corrected' };
  const pay = [{ currency: 'BRL', paid: '3.00', corrections: [{ cause: 'not-stated' as const, amount: '3.00' }] }];
  expect(readOwn({ member: 'iva', goods: [], pay }, [...CHANGES, corrected])?.changes).toEqual([corrected]);
});
