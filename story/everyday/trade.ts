// What outsiders ask for: they get it where no protocol forbids it, and are refused where one does.
import { actsFor, LIVING, placeOf, RAIDERS } from '../cast.ts';
import { Die } from '../die.ts';
import type { Script } from '../script.ts';
import { kg, ourLot, ourLots } from '../stock.ts';
import { addPrice, priceToday, type SoldMaterial } from './prices.ts';

const SOVEREIGNTY = '2147-04-14T12:00:00Z';
const BLOCKADE = { from: '2147-09-12', to: '2147-10-24' };
const CARNIVAL = { from: '2147-09-14', to: '2147-09-21' };
const FROST = { from: '2147-11-15', to: '2147-12-15' };
const GLASS_PROTECTED = '2147-11-06';

const isDuring = (s: Script, { from, to }: typeof FROST): boolean => s.instant >= from && s.instant < to;

/** From the newest lot in the common store: all of it, or at most `most` kilograms. */
function sell(s: Script, buyer: string, material: SoldMaterial, most = Infinity): void {
  const lot = ourLot(s, material, 'community');
  const amount = Math.min(most, lot.amount);
  const isPart = amount < lot.amount;
  s.send(
    actsFor(buyer),
    'POST /requests',
    { party: `{${buyer}}`, material, quantity: kg(amount), purpose: 'Resale' },
    { for: `{${buyer}}`, save: { order: 'id' } },
  );
  s.send(
    actsFor('community'),
    `POST /lots/{${lot.name}}/offers`,
    { to: `{${buyer}}`, passes: 'ownership-and-custody', request: '{order}', ...(isPart && { quantity: kg(amount) }) },
    { save: { sale: 'id', ...(isPart && { sold: 'events.0.data.part' }) } },
  );
  const sold = isPart ? 'sold' : lot.name;
  s.send(actsFor(buyer), `POST /lots/{${sold}}/offers/{sale}/acceptance`, { location: placeOf(buyer) });
  addPrice(s, 'sale', sold, priceToday(s, material));
  lot.amount -= amount;
}

export function planSales(s: Script): void {
  const die = new Die(3);
  // Until Waste Sovereignty, nearly all the bioplastic is sold as soon as it comes in.
  s.every(1, '2147-01-18T13:00:00Z', () => {
    const isInStore = s.instant < SOVEREIGNTY && ourLots(s, 'bioplastic-pellets', 'community').length > 0;
    if (isInStore) sell(s, die.pick(RAIDERS).name, 'bioplastic-pellets');
  });
  const trickle = [
    ['meridian', 'pet-flakes', 3200],
    ['ferrum', 'copper-scrap', 900],
    ['aurelia', 'pet-flakes', 2600],
    ['deepwell', 'glass-cullet', 4200],
  ] as const;
  s.every(2, '2147-01-20T14:30:00Z', (n) => {
    const [buyer, wanted, usual] = trickle[n % trickle.length] as (typeof trickle)[number];
    const material = wanted !== 'pet-flakes' && s.instant > GLASS_PROTECTED ? 'pet-flakes' : wanted;
    if (!isDuring(s, BLOCKADE)) sell(s, buyer, material, die.about(usual, 100));
  });
}

const PRETEXTS = ['Resale', 'Samples', 'Quality testing', 'An urgent order', 'Research', 'An insurance inspection'];

/** One or two a week. The Carnival's are in its own chapter. */
export function planSiphonAttempts(s: Script): void {
  const die = new Die(4);
  const attempt = (): void => {
    if (isDuring(s, CARNIVAL)) return;
    const material = die.pick([
      ...LIVING,
      ...(s.instant > GLASS_PROTECTED ? ['glass-cullet'] : []),
      ...(isDuring(s, BLOCKADE) ? ['pet-flakes', 'copper-scrap', 'glass-cullet'] : []),
      ...(isDuring(s, FROST) ? ['timber', 'timber', 'timber'] : []),
    ]);
    const { name, agent } = die.pick(RAIDERS);
    const amount = String(die.about(material === 'biosilk' || material === 'mycelium-board' ? 250 : 4000, 50));
    const quantity = { amount, unit: material === 'mycelium-board' ? 'H87' : 'KGM' };
    s.send(
      agent,
      'POST /requests',
      { party: `{${name}}`, material, quantity, purpose: die.pick(PRETEXTS) },
      { for: `{${name}}`, expect: 'DeniedByProtocol' },
    );
  };
  for (const first of ['2147-04-18T10:20:00Z', '2147-04-20T16:05:00Z', '2147-04-24T11:45:00Z'])
    s.every(1, first, () => die.roll(5) < 3 && attempt());
  // The last weekend, so that Today and the wall have news.
  for (const instant of ['2148-01-06T09:35:00Z', '2148-01-07T08:50:00Z', '2148-01-07T11:20:00Z'])
    s.plan(instant, attempt);
}
