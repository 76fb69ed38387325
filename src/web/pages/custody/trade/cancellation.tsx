// Cancelling on a sale's page: its form, what it does, and entering the sale again.
import { ActionButton } from '#web/kit/action-button.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { isKeeper, listBuyers } from '../recorded-handovers/handover-options.ts';
import type { SaleLine, SaleShown } from '#custody/trade/sales.queries.ts';
import { toFieldsOfReport } from '../breaches/already-left.tsx';
import { toPriceField } from './line-fields.tsx';
import { fieldOf } from './lines.form.ts';
import { isCancelled, isOnOffer } from './lines.tsx';
import {
  isRecordedForBuyer,
  listTimesSold,
  mayCorrectSale,
  mustWait,
  needsSecondPerson,
  type SaleProps,
} from './sale.ts';
import { InPublishedReport } from '#web/kit/published.tsx';
import { add, convert } from '#kernel';
import { findLotUnchecked, followMerges } from '#custody/material-custody/lots.queries.ts';
import { toAmountField } from '#web/kit/amount.tsx';

/** The form is left out if the buyer accepted in person. The command checks the rest. */
export function CancelForm(props: SaleProps) {
  const { visit, sale, lines } = props;
  const { cancel: words, weights } = visit.words.custody.trade;
  const isRefused = visit.refused?.typed.has('reason') === true;
  if (!mayCorrectSale(props) || !isRecordedForBuyer(props) || lines.some(isOnOffer) || (mustWait(props) && !isRefused))
    return null;
  return (
    <section class="fold no-print" id="cancel">
      <details open={isRefused || visit.query['open'] === 'cancel'}>
        <summary>{words.open}</summary>
        <PostForm action={`/sales/${sale}/cancellation`}>
          <p class="hint">{words.when}</p>
          <Field visit={visit} name="reason" label={words.why} required autocomplete="off" />
          <InPublishedReport visit={visit} at={listTimesSold(props)} />
          <p class="consequence">
            {words.effect} {needsSecondPerson(props) && weights.second}
          </p>
          <div class="acts">
            <button class="btn">{words.act}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}

export const describeCancellation = (visit: Visit, { proposedBy, reason }: NonNullable<SaleShown['cancellation']>) =>
  visit.words.custody.trade.cancel.cancelledBy({ name: visit.name(proposedBy), reason: reason ?? undefined });

export function Cancellation(props: SaleProps) {
  const { visit, cancellation } = props;
  if (!cancellation) return null;
  const { trade, corrections } = visit.words.custody;
  const { at, proposedBy, confirmedBy } = cancellation;
  return (
    <section>
      <p class="big">{describeCancellation(visit, cancellation)}</p>
      <p class="quote">
        {visit.say.dayAndTime(at)}
        {confirmedBy !== proposedBy && ` · ${corrections.confirmedBy({ name: visit.name(confirmedBy) })}`}
      </p>
      {visit.viewer.member && <p>{`${trade.cancel.done} ${trade.cancel.againHint}`}</p>}
    </section>
  );
}

/** The form for selling takes one currency, so a price in another is left empty. */
export function toLineFields(
  visit: Visit,
  { lot, price }: { readonly lot: string; readonly price?: SaleLine['price'] },
  currency: string | undefined,
) {
  const fits = price && (price.currency ?? currency) === currency;
  return [
    [fieldOf(lot, 'chosen'), 'on'],
    [fieldOf(lot, 'price'), fits ? toPriceField(visit, price) : ''],
    ...(fits && price.currency ? [[fieldOf(lot, 'per'), price.per]] : []),
  ];
}

/** Opens the form for selling, with the lines that can still be sold. It is posted, to keep prices out of the address. */
export function EnterAgainButton({ visit, sales, custody, breach, lines: all }: SaleProps) {
  const isEnteredAgain = ({ key, day, material, sent }: SaleLine): boolean =>
    [...sales.line.scan({ month: day.slice(0, 7) })].some(
      (one) =>
        one.state === 'accepted' &&
        one.offeredAt > sales.line.require(key).offeredAt &&
        one.day === day &&
        one.material === material &&
        one.sent === sent,
    );
  // A part is back in its heap.
  const lines = all.filter(isCancelled).flatMap((line) => {
    const own = findLotUnchecked(custody, line.lot);
    const row = own && followMerges(custody, own);
    if (row !== own && isEnteredAgain(line)) return [];
    return row?.owner === line.owner && listBuyers(visit, row)
      ? { ...line, lot: row.key, heapUnit: row.unit, isInHeap: row !== own }
      : [];
  });
  const amounts = [...Map.groupBy(lines, ({ lot }) => lot)].flatMap(([lot, some]) => {
    const sum = some.map(({ sent, unit, heapUnit }) => convert({ amount: sent, unit }, heapUnit)).reduce(add);
    return some.some(({ isInHeap }) => isInHeap) ? [[fieldOf(lot, 'amount'), toAmountField(visit, sum.amount)]] : [];
  });
  if (!lines[0] || !isKeeper(visit)) return null;
  const { arrivedAt, settledAt } = custody.transfer.require(lines[0].key);
  const currency = lines.find(({ price }) => price?.currency)?.price?.currency;
  const values = {
    when: visit.say.local(arrivedAt ?? settledAt ?? visit.now),
    ...(currency && { currency }),
    // Going through the refusal again would leave the first blocked offer counting as one.
    ...(breach?.isReported && toFieldsOfReport(visit, breach)),
    ...Object.fromEntries([...lines.flatMap((line) => toLineFields(visit, line, currency)), ...amounts]),
  };
  return (
    <ActionButton action={breach?.isReported ? '/breaches/new' : '/sales/new'} values={values}>
      {visit.words.custody.trade.cancel.again}
    </ActionButton>
  );
}
