// The facilities' runs: food scraps become bioplastic, bioplastic becomes biosilk, and timber becomes mycelium board.
import { actsFor, placeOf } from '../cast.ts';
import { Die } from '../die.ts';
import type { Lot, Script } from '../script.ts';
import { kg, ourLot, ourLots } from '../stock.ts';

interface Product {
  readonly material: string;
  /** Its part of what went in. */
  readonly percent: number;
  /** For what is not measured by weight: the unit, and what one of them weighs. */
  readonly per?: { readonly unit: string; readonly kg: number };
}

/** Whatever does not become a product is booked as `loss`. */
function run(s: Script, facility: string, feed: Lot, amount: number, products: readonly Product[], loss: string): void {
  const made = products.map(({ material, percent, per }) => {
    const { unit, kg: each } = per ?? { unit: 'KGM', kg: 1 };
    const lot = s.track(material, Math.round((amount * percent) / 100 / each), 'community', facility);
    const mass = lot.amount * each;
    const output = { material, quantity: { amount: String(lot.amount), unit }, ...(per ? { mass: kg(mass) } : {}) };
    return { name: lot.name, mass, output };
  });
  s.send(
    actsFor(facility),
    'POST /runs',
    {
      facility: `{${facility}}`,
      inputs: [{ lot: `{${feed.name}}`, quantity: kg(amount) }],
      outputs: made.map(({ output }) => output),
      losses: [{ name: loss, mass: kg(made.reduce((left, { mass }) => left - mass, amount)) }],
    },
    { save: Object.fromEntries(made.map(({ name }, i) => [name, `events.0.data.outputs.${i}.lot`])) },
  );
  feed.amount -= amount;
}

/** A lot at the facility with enough for a run. If there is none, the common store sends one. */
function feedFor(s: Script, facility: string, material: string, amount: number): Lot {
  const atHand = ourLots(s, material, facility).find((lot) => lot.amount >= amount);
  if (atHand) return atHand;
  const lot = ourLot(s, material, 'community');
  s.passOn(lot, facility, actsFor, 'custody', placeOf(facility));
  return lot;
}

function ferment(s: Script, die: Die): void {
  const reactor = 'bioreactor-three';
  for (const lot of ourLots(s, 'digestate', reactor)) {
    s.send(actsFor(reactor), `POST /lots/{${lot.name}}/write-offs`, { cause: 'used', reason: 'Spread on the fields' });
    lot.amount = 0;
  }
  // The sabotage leaves no batch to finish.
  const [batch] = ourLots(s, 'food-scraps', reactor);
  if (!batch) return;
  const products = [
    { material: 'bioplastic-pellets', percent: die.about(12, 1) },
    { material: 'digestate', percent: 70, per: { unit: 'LTR', kg: 1 } },
  ];
  run(s, reactor, batch, batch.amount, products, 'Off-gas');
}

export function planRuns(s: Script): void {
  const die = new Die(2);
  s.every(2, '2147-01-30T14:00:00Z', () => ferment(s, die));
  s.every(3, '2147-01-24T15:00:00Z', () => {
    const amount = die.about(900, 50);
    const silk = { material: 'biosilk', percent: 80 + die.roll(4) };
    run(s, 'biolooms', feedFor(s, 'biolooms', 'bioplastic-pellets', amount), amount, [silk], 'Water');
  });
  s.every(6, '2147-02-08T11:30:00Z', () => {
    const timber = feedFor(s, 'mycelial-network', 'timber', 1000);
    const board = { material: 'mycelium-board', percent: 75, per: { unit: 'H87', kg: 6 } };
    run(s, 'mycelial-network', timber, timber.amount, [board], 'Water');
  });
}
