// Who confirms or withdraws a debt's settlement, in communities with few keepers and stewards.
import { expect, test } from '@jest/globals';
import { hasSecondPerson, listAskedToConfirm, mayConfirm, mayWithdraw } from '#custody/paydays/debts/who-may.ts';

const offices =
  (keepers: string[], stewards: string[] = []) =>
  (office: string) =>
    office === 'keeper' ? keepers : stewards;

const marasDebt = { by: 'kim', member: 'mara' };

test('the other keepers are asked, or else the stewards, but never the debtor', () => {
  expect(listAskedToConfirm(marasDebt, offices(['kim', 'lee', 'mara'], ['zara']))).toEqual(['lee']);
  expect(listAskedToConfirm(marasDebt, offices(['kim', 'mara'], ['zara', 'mara']))).toEqual(['zara']);
});

test('the entry that bears the debt does not confirm it either', () => {
  const against = { member: 'lee', amount: '1.00', currency: 'BRL' };
  expect(mayConfirm('lee', { ...marasDebt, against }, offices(['kim', 'lee'], ['zara']))).toBe(false);
});

test('nobody takes an officer’s pay alone: she can decline, and confirms if there is nobody else', () => {
  const kimsDebt = { by: 'kim', member: 'kim', against: { member: 'zara', amount: '1.00', currency: 'BRL' } };
  expect(listAskedToConfirm(kimsDebt, offices(['kim'], ['zara']))).toEqual(['zara']);
  expect(mayConfirm('zara', kimsDebt, offices(['kim'], ['zara']))).toBe(true);
  expect(mayWithdraw('zara', kimsDebt, offices(['kim', 'lee'], ['zara']))).toBe(true);
});

test('a keeper settles alone only if there is nobody else but the debtor', () => {
  expect(hasSecondPerson(marasDebt, offices(['kim', 'mara'], ['kim']))).toBe(false);
  expect(hasSecondPerson({ by: 'kim', member: 'kim' }, offices(['kim'], ['kim']))).toBe(false);
  expect(hasSecondPerson({ by: 'kim', member: 'kim' }, offices(['kim'], ['zara']))).toBe(true);
});

test('if the others have left, a waiting settlement does not hold up the payday for good', () => {
  expect(mayConfirm('kim', marasDebt, offices(['kim', 'mara']))).toBe(true);
  expect(mayConfirm('mara', marasDebt, offices(['mara']))).toBe(false);
  expect(mayWithdraw('mara', marasDebt, offices(['mara']))).toBe(true);
});
