// Shows a request that is met in several loads: the loads sent so far, the amount still wanted, and what to offer next.
import {
  happenedAtOf,
  transferById,
  type CustodyTables,
  type LotRow,
  type RequestRow,
  type TransferRow,
} from '#custody';
import { compare, convert, dimensionOf, isPositive, type Quantity, quantityOf, subtract } from '#kernel';
import { toAmountField, formatExactQuantity } from '#web/kit/amount.tsx';
import { Select } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { sellPathOf } from '../trade/lines.form.ts';

interface RequestedLoadsProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly request: RequestRow;
}

const offeredOrAcceptedLoads = ({ visit, tables, request }: RequestedLoadsProps): TransferRow[] =>
  request.loads
    .flatMap((id) => transferById(tables, visit.viewer, id) ?? [])
    .filter(({ state }) => state === 'offered' || state === 'accepted');

const loadQuantityOf = ({ accepted, amount, unit }: TransferRow): Quantity => ({ amount: accepted ?? amount, unit });

/** The amounts of the loads that were accepted or are still on offer. */
export const amountsSent = (seen: RequestedLoadsProps): Quantity[] => offeredOrAcceptedLoads(seen).map(loadQuantityOf);

const haveSameDimension = (a: Quantity, b: Quantity): boolean => dimensionOf(a.unit) === dimensionOf(b.unit);

/**
 * How much of the requested amount has not been sent yet. Undefined if nothing is outstanding, if the request names a
 * lot instead of an amount, or if the units are incompatible.
 */
export function outstandingQuantity(seen: RequestedLoadsProps): Quantity | undefined {
  const { amount, unit } = seen.request;
  if (amount === null || unit === null) return undefined;
  const wanted = { amount, unit };
  const sent = amountsSent(seen);
  const rest = sent.every((load) => haveSameDimension(load, wanted)) ? sent.reduce(subtract, wanted) : undefined;
  return rest && isPositive(rest) ? rest : undefined;
}

/** The initial values of the offer form. */
export interface NextLoad {
  readonly request: RequestRow;
  /** The outstanding quantity, in the lot's unit. */
  readonly wanted: Quantity | undefined;
}

export function suggestNextLoad(seen: RequestedLoadsProps, lot: LotRow): NextLoad {
  const held = quantityOf(lot);
  const wanted = outstandingQuantity(seen);
  return {
    request: seen.request,
    wanted: wanted && haveSameDimension(held, wanted) ? convert(wanted, held.unit) : undefined,
  };
}

/** The form for selling this lot, with the request's party and the amount that is still wanted. */
export function sellPathFor(seen: RequestedLoadsProps, lot: LotRow): string {
  const { wanted } = suggestNextLoad(seen, lot);
  const amount = wanted && compare(wanted, quantityOf(lot)) < 0 ? toAmountField(seen.visit, wanted.amount) : '';
  return sellPathOf(seen.request.party, lot.key, amount);
}

/**
 * Asks whether more loads will follow. If the outstanding amount is known, posts the amounts in hidden fields instead,
 * and the server works out the answer. Posting them means that a resubmitted form produces the same command.
 */
export function MoreToComeField({
  visit,
  held,
  wanted,
}: { readonly visit: Visit; readonly held: Quantity } & Pick<NextLoad, 'wanted'>) {
  const { offer: words, loads } = visit.words.custody.handovers;
  if (!wanted)
    return (
      <Select
        visit={visit}
        name="afterwards"
        label={words.afterwards}
        options={[
          ['', words.last],
          ['more', words.more],
        ]}
      />
    );
  return (
    <>
      <input type="hidden" name="held" value={held.amount} />
      <input type="hidden" name="wanted" value={wanted.amount} />
      <p class="soft load-note">
        {loads.wanted({ amount: formatExactQuantity(visit, wanted) })}. {words.staysOpen}
      </p>
    </>
  );
}

export function RequestedLoads(seen: RequestedLoadsProps) {
  const { visit, request } = seen;
  const { loads: words } = visit.words.custody.handovers;
  const loads = offeredOrAcceptedLoads(seen);
  const wanted = outstandingQuantity(seen);
  if (loads.length === 0) return null;
  return (
    <Section title={words.title}>
      <ul class="news">
        {loads.map((load) => (
          <li>
            <a href={visit.to(`/transfers/${load.key}`)}>
              {words[load.state === 'accepted' ? 'accepted' : 'offered']({
                amount: formatExactQuantity(visit, loadQuantityOf(load)),
              })}
            </a>{' '}
            <span>{visit.say.day(happenedAtOf(load))}</span>
          </li>
        ))}
      </ul>
      {wanted && request.state === 'open' && (
        <p>
          <b>{words.wanted({ amount: formatExactQuantity(visit, wanted) })}</b>
        </p>
      )}
    </Section>
  );
}
