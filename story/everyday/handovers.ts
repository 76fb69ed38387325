// Lots go from the common store and the facilities to those who work with them. A few offers are declined, withdrawn or expire.
import { actsFor, MEMBERS, placeOf } from '../cast.ts';
import { Die } from '../die.ts';
import type { Script } from '../script.ts';
import { keep, ourLots } from '../stock.ts';
import { addPrice, GIFT } from './prices.ts';

/** What goes from where to whom. */
const ROUTES = [
  ['glass-cullet', 'community', ['biovivarium', 'biovivarium', 'carnival-ground', 'member']],
  ['biosilk', 'biolooms', ['member', 'member', 'community', 'carnival-ground']],
  ['pet-flakes', 'community', ['biolooms', 'biolooms', 'biovivarium', 'member']],
  ['textile-fibre', 'community', ['member', 'member', 'biolooms']],
  ['bioplastic-pellets', 'community', ['biolooms', 'mycelial-network', 'member']],
  ['mycelium-board', 'mycelial-network', ['member', 'biovivarium', 'community']],
  ['bioplastic-pellets', 'bioreactor-three', ['biolooms', 'member']],
  ['timber', 'community', ['carnival-ground', 'member']],
] as const;

function handOver(s: Script, die: Die, [material, holder, receivers]: (typeof ROUTES)[number]): void {
  // The newest lot stays, for sales and runs.
  const [lot] = ourLots(s, material, holder).slice(0, -1);
  if (!lot) return;
  const receiver = die.pick(receivers);
  const to = receiver === 'member' ? die.pick(MEMBERS.slice(0, 40)).name : receiver;
  const isGift = receiver === 'member' && holder === 'community' && die.roll(3) > 0;
  const passes = isGift ? 'ownership-and-custody' : 'custody';
  const from = actsFor(holder);
  const offer = (): string => `POST /lots/{${lot.name}}/offers/{${s.offer(lot, to, from, passes)}}`;
  const fate = die.roll(30);
  if (fate === 0) s.send(actsFor(to), `${offer()}/refusal`);
  else if (fate === 1) s.send(from, `${offer()}/withdrawal`);
  else if (fate === 2)
    s.offer(keep(lot), to, from, passes, { expiresAt: new Date(Date.parse(s.instant) + 3_600_000).toISOString() });
  else {
    const transfer = s.passOn(lot, to, actsFor, passes, placeOf(to));
    if (isGift) addPrice(s, transfer, lot.name, GIFT);
  }
}

export function planHandovers(s: Script): void {
  const die = new Die(5);
  let next = 0;
  for (const first of ['2147-01-23T11:15:00Z', '2147-01-24T10:05:00Z', '2147-01-25T15:40:00Z', '2147-01-27T12:25:00Z'])
    s.every(1, first, () => handOver(s, die, ROUTES[next++ % ROUTES.length] as (typeof ROUTES)[number]));
}
