// The buyer's weights and later prices on a sale's page: their form, their confirmation and their history.
import { possibleConfirmersOf } from '#custody';
import { subtract, type Quantity } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { sumMoney, valueAt, type Price } from '../price.ts';
import type { SaleLine } from '../sales.queries.ts';
import { SETTINGS } from '../sales.view.ts';
import { CurrencyAndTotal, LineFields, PriceFields } from './line-fields.tsx';
import { isSold } from './lines.tsx';
import type { SaleProps } from './sale.ts';
import { formatMoney, formatPrice, nameLine } from './wording.ts';

/** What the line would have been accepted with, if this much had arrived. */
export const acceptedWith = ({ amount, refused, unit }: SaleLine, arrived: Quantity | undefined): Quantity =>
  arrived ? subtract(arrived, { amount: refused, unit }) : { amount, unit };

export function WeightsForm({ visit, sales, sale, lines, waiting }: SaleProps) {
  const { weights: words, columns } = visit.words.custody.trade;
  const sold = lines.filter(isSold);
  const proposedBy = visit.viewer.person ?? '';
  const isRefused = visit.refused?.typed.has('currency') === true;
  if (!visit.actsAs('keeper') || sold.length === 0 || (waiting && !isRefused)) return null;
  const currency =
    lines.find(({ value }) => value)?.value?.currency ?? sales.settings.get(SETTINGS)?.currency ?? undefined;
  const isAlone = possibleConfirmersOf(visit.people, { proposedBy }).includes(proposedBy);
  return (
    <section class="fold no-print">
      <details open={isRefused}>
        <summary>{words.open}</summary>
        <PostForm id="priced" action={`/sales/${sale}/corrections`}>
          <p class="hint">{words.how}</p>
          {sold.map(({ lot, material, sent, arrived, refused, unit, price }) => {
            const line = { visit, lot, quantity: { amount: arrived ?? sent, unit } };
            const other = price?.currency && price.currency !== currency ? formatPrice(visit, price) : undefined;
            return (
              <fieldset class="field" data-refused={refused !== '0' || undefined}>
                <legend>
                  {nameLine(visit, lines, { lot, material })}, {formatExactQuantity(visit, { amount: sent, unit })}
                </legend>
                <LineFields {...line} label={columns.arrived}>
                  <PriceFields {...line} price={price} currency={currency} hint={other} />
                </LineFields>
              </fieldset>
            );
          })}
          <CurrencyAndTotal visit={visit} currency={currency} />
          <p class="consequence">
            {words.shortfall} {!isAlone && words.second}
          </p>
          <div class="acts">
            <button class="btn">{words.act}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}

const describeNewWeight = (visit: Visit, right: Quantity, wrong: Quantity): string =>
  visit.words.custody.corrections.insteadOf({
    right: formatExactQuantity(visit, right),
    wrong: formatExactQuantity(visit, wrong),
  });

const describeNewPrice = (visit: Visit, right: Price | null, wrong: Price | null): string =>
  wrong
    ? visit.words.custody.corrections.insteadOf({ right: formatPrice(visit, right), wrong: formatPrice(visit, wrong) })
    : formatPrice(visit, right);

export function WaitingWeights({ visit, sale, lines, waiting }: SaleProps) {
  if (!waiting) return null;
  const { trade, corrections: words } = visit.words.custody;
  const reader = visit.isPast ? undefined : visit.viewer.person;
  const seconds = possibleConfirmersOf(visit.people, waiting);
  const mayConfirm = seconds.some((person) => person === reader);
  const path = `/sales/${sale}/corrections/${waiting.correction}`;
  const changed = lines.filter(isSold).map((line) => ({ line, ...waiting.lines.find(({ lot }) => lot === line.lot) }));
  const total = sumMoney(
    changed.map(({ line, arrived, price = line.price }) => valueAt(price, acceptedWith(line, arrived))),
  );
  return (
    <Section class={mayConfirm ? 'yours' : undefined} title={mayConfirm ? words.isItRight : words.states.waiting}>
      <p>{words.enteredBy({ name: visit.name(waiting.proposedBy) })}:</p>
      <ul>
        {changed.flatMap(({ line, arrived, was, price }) =>
          [
            arrived && was && describeNewWeight(visit, arrived, was),
            price !== undefined && describeNewPrice(visit, price, line.price),
          ].map(
            (text) =>
              text && (
                <li>
                  <b>{nameLine(visit, lines, line)}:</b> {text}
                </li>
              ),
          ),
        )}
      </ul>
      {total.length > 0 && <p>{trade.weights.newTotal({ total: formatMoney(visit, ...total) })}</p>}
      {!mayConfirm && seconds.length > 0 && (
        <p>{words.whoCan({ names: visit.say.list(seconds.map((person) => visit.name(person))) })}</p>
      )}
      <div class="acts">
        {mayConfirm && <ActionButton action={`${path}/confirmation`}>{words.confirm}</ActionButton>}
        {(mayConfirm || reader === waiting.proposedBy) && (
          <ActionButton action={`${path}/refusal`} variant="secondary">
            {mayConfirm ? words.decline : words.withdraw}
          </ActionButton>
        )}
      </div>
    </Section>
  );
}

export function LaterChanges({ visit, sales, lines, changes }: SaleProps) {
  const { corrections: words } = visit.words.custody;
  return changes.length === 0 ? null : (
    <Section title={words.title}>
      <List>
        {changes.map(({ transfer, at, proposedBy, confirmedBy, was, arrived, formerPrice, price }) => {
          const text =
            arrived && was ? describeNewWeight(visit, arrived, was) : describeNewPrice(visit, price, formerPrice);
          const detail = [
            visit.say.dayAndTime(at),
            words.enteredBy({ name: visit.name(proposedBy) }),
            ...(confirmedBy === proposedBy ? [] : [words.confirmedBy({ name: visit.name(confirmedBy) })]),
          ];
          return (
            <ListItem
              title={`${nameLine(visit, lines, sales.line.require(transfer))}: ${text}`}
              detail={detail.join(' · ')}
            />
          );
        })}
      </List>
    </Section>
  );
}
