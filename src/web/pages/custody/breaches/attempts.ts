// Finds the blocked offers that a report should name. People try twice, or on another form, before they report.
import { dayOf, msOf, type Instant, type Quantity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { loadDeniedOffers, loadRefusedAttempt } from '../enforcement/recorded-refusals.ts';
import { MAX_ATTEMPTS } from '#custody/breaches/breach.commands.ts';

interface Reported {
  readonly to: string;
  readonly occurredAt: Instant;
  readonly goods: readonly { readonly material: string; readonly quantity: Quantity }[];
}

/**
 * The named offers, and those of the same amount and material to the same buyer from the day on which it left. An offer
 * that was dated back to another day is another load.
 */
export async function findAttempts(visit: Visit, named: readonly string[], { to, occurredAt, goods }: Reported) {
  const amountsOf = (material: string) => goods.flatMap((one) => (one.material === material ? one.quantity : []));
  // The keeper may have changed the buyer or the lots since. An offer that this very request made has no row yet.
  const offers = await Promise.all(named.map((id) => loadRefusedAttempt(visit, id)));
  const unfit = offers.filter((offer) => offer && (offer.party !== to || amountsOf(offer.material).length === 0));
  const fitting = named.filter((id) => !unfit.some((offer) => offer?.key === id));

  const dayAt = (at: Instant) => dayOf(msOf(at), visit.say.timeZone);
  const repeats = (await loadDeniedOffers(visit, { party: to }))
    .filter(({ at }) => dayAt(at) >= dayAt(occurredAt))
    .filter(({ at, countsAt }) => [dayAt(at), dayAt(occurredAt)].includes(dayAt(countsAt ?? at)))
    .filter((offer) => amountsOf(offer.material).some((one) => one.amount === offer.amount && one.unit === offer.unit));
  return [...new Set([...fitting, ...repeats.map(({ key }) => key)])].slice(0, MAX_ATTEMPTS);
}
