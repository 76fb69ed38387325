// What the receiver's own scale showed. Keepers can correct what arrived, but that never becomes her weight.
import { convert, type Recorded, type Unit } from '#kernel';
import { saleStream, type LotEvent } from './lot.events.ts';

type Acceptance = Recorded<Extract<LotEvent, { type: 'OfferAccepted' }>>;

/** Older acceptances lack `isStated`. Only those of a whole sale never carried a prefilled amount. */
export function statesEqualWeight({ data: { arrival, passes }, stream }: Acceptance): boolean {
  if (!arrival || arrival.difference || passes === 'custody') return false;
  return arrival.isStated ?? stream.startsWith(saleStream(''));
}

/** Null if she accepted the load without a weight of her own. */
export function readBuyersWeight(event: Acceptance, unit: Unit): string | null {
  const { arrival } = event.data;
  return arrival && (arrival.difference || statesEqualWeight(event)) ? convert(arrival.arrived, unit).amount : null;
}

/** For a buyer without an account, keepers copy her scale's figure. So whatever they enter last is her weight. */
export const isEnteredForReceiver = (to: string, enteredFor: readonly string[] | null | undefined): boolean =>
  enteredFor?.includes(to) === true;
