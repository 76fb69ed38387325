// Needs and pledges in words.
import type { Board, Need, Pledge } from '../index.ts';
import type { Visit } from '#web/visit.ts';

/** `200 kg`, or `3`. */
export const amountOf = ({ say }: Visit, { unit }: Need, amount: number): string =>
  unit === undefined ? say.number(amount) : `${say.number(amount)} ${unit}`;

/** `Ice: 200 kg`. */
export const needNamed = (visit: Visit, need: Need, amount: number): string =>
  `${need.what}: ${amountOf(visit, need, amount)}`;

/** Empty for a pledge that was withdrawn from a need that has been dropped since. */
export function pledgeNamed(visit: Visit, { needs }: Board, pledge: Pledge): string {
  const need = needs.find((one) => one.need === pledge.need);
  return need ? needNamed(visit, need, pledge.amount) : '';
}

/** What is missing, or why nothing is. */
export function standingOf(visit: Visit, { state, needs }: Board): string {
  const words = visit.words.callsForHelp;
  if (state !== 'open') return words.states[state];
  const missing = needs.filter((need) => need.missing > 0);
  return words.stillMissing(missing.map((need) => `${need.what} (${amountOf(visit, need, need.missing)})`).join(', '));
}
