// Approximate arithmetic for display, which avoids loading a decimal library. The server calculates exactly.
import type { Quantity, Unit } from '#kernel';

const IN_BASE: Readonly<Record<Unit, readonly [factor: number, base: Unit]>> = {
  KGM: [1, 'KGM'],
  TNE: [1000, 'KGM'],
  GRM: [0.001, 'KGM'],
  LTR: [1, 'LTR'],
  MTQ: [1000, 'LTR'],
  H87: [1, 'H87'],
};

export const areCompatibleUnits = (a: Unit, b: Unit): boolean => IN_BASE[a][1] === IN_BASE[b][1];

function addOrSubtract(a: Quantity, b: Quantity, sign: 1 | -1): Quantity {
  const amount = Number(a.amount) + (sign * Number(b.amount) * IN_BASE[b.unit][0]) / IN_BASE[a.unit][0];
  return { amount: String(Number(amount.toFixed(6))), unit: a.unit };
}

export const plus = (a: Quantity, b: Quantity): Quantity => addOrSubtract(a, b, 1);
export const minus = (a: Quantity, b: Quantity): Quantity => addOrSubtract(a, b, -1);
export const isAboveZero = ({ amount }: Quantity): boolean => Number(amount) > 0;
export const exceeds = (a: Quantity, b: Quantity): boolean => isAboveZero(minus(a, b));
