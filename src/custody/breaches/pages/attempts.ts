// Finds the blocked offers that a report should name. People try twice, or on another form, before they report.
import { dayOf, msOf, type Instant, type Quantity } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { loadDeniedOffers } from '../../enforcement/pages/recorded-refusals.ts';
import { MAX_ATTEMPTS } from '../breach.commands.ts';

interface Reported {
  readonly to: string;
  readonly occurredAt: Instant;
  readonly lines: readonly { readonly material: string; readonly quantity: Quantity }[];
}

/** Adds the offers of the same amount and material to the same buyer, from the day on which it left. */
export async function withRepeatedAttempts(
  visit: Visit,
  named: readonly string[],
  { to, occurredAt, lines }: Reported,
): Promise<string[]> {
  const dayAt = (at: Instant) => dayOf(msOf(at), visit.say.timeZone);
  const offers = await loadDeniedOffers(visit, { party: to });
  const repeats = offers
    .filter(({ at }) => dayAt(at) >= dayAt(occurredAt))
    .filter(({ material, amount, unit }) =>
      lines.some(
        (line) => line.material === material && line.quantity.amount === amount && line.quantity.unit === unit,
      ),
    );
  return [...new Set([...named, ...repeats.map(({ key }) => key)])].slice(0, MAX_ATTEMPTS);
}
