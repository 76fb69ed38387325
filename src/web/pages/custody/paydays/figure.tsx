// An exact quantity on a statement.
import type { Quantity } from '#kernel';
import { formatExactNumber } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { placesOf } from '#custody/trade/money.ts';

/** The decimals that a scale shows. Further ones come from dividing a sale or a loss, and are set smaller. */
export const WEIGHED_PLACES = 3;

interface Props extends Quantity {
  readonly visit: Visit;
  /** Keeps room for decimals even if it has none, so that it lines up with the figures around it. */
  readonly isAligned?: boolean;
}

/** @param amount Without a sign. */
export function Figure({ visit, amount, unit, isAligned }: Props) {
  const number = formatExactNumber(visit, amount);
  const name = visit.words.units[unit]({ amount: '', isPlural: amount !== '1' }).trim();
  const places = placesOf(amount);
  if (!isAligned && places <= WEIGHED_PLACES) return <>{`${number}\u00A0${name}`}</>;
  const point = number.length - (places && places + 1);
  const fine = point + 1 + WEIGHED_PLACES;
  return (
    <>
      {number.slice(0, point)}
      <span class="decimals">
        {number.slice(point, fine)}
        {places > WEIGHED_PLACES && <small>{number.slice(fine)}</small>}
      </span>
      {`\u00A0${name}`}
    </>
  );
}
