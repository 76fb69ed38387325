// A sale's corrections on its page: the one that waits for a second person, and those that were made.
import { compare, type Quantity, readsCommunity } from '#kernel';
import { ActionButton } from '#web/kit/action-button.tsx';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatNames } from '#web/kit/members.ts';
import { describeCorrectors } from '../corrections/corrections.ts';
import { sumMoney, type Price } from '#custody/trade/price.ts';
import { foreseeValue, type SaleLine } from '#custody/trade/sales.queries.ts';
import { isSold } from './lines.tsx';
import { listTimesSold, type SaleProps } from './sale.ts';
import { acceptedWith } from './weights.tsx';
import { describeNewAmount, formatMoney, formatPrice, nameLine } from './wording.ts';
import { InPublishedReport } from '#web/kit/published.tsx';

type Change = SaleProps['changes'][number];
type Waiting = NonNullable<SaleProps['waiting']>;

const describeNewWeight = (visit: Visit, right: Quantity, wrong: Quantity): string =>
  compare(right, wrong) === 0
    ? visit.words.custody.trade.weights.asSent({ amount: formatExactQuantity(visit, right) })
    : describeNewAmount(visit, right, wrong);

const describeNewPrice = (visit: Visit, right: Price | null, wrong: Price | null): string =>
  wrong
    ? visit.words.custody.corrections.insteadOf({ right: formatPrice(visit, right), wrong: formatPrice(visit, wrong) })
    : formatPrice(visit, right);

function ProposedFigures({ visit, sales, lines, waiting }: SaleProps & { readonly waiting: Waiting }) {
  const changed = lines.filter(isSold).map((line) => ({ line, ...waiting.lines.find(({ lot }) => lot === line.lot) }));
  const { goesBack } = visit.words.custody.corrections.rest;
  const total = sumMoney(
    changed.map(({ line, sent, arrived = line.isWeighed ? undefined : sent, price }) =>
      foreseeValue(sales, line, acceptedWith(line, arrived), price),
    ),
  );
  return (
    <>
      <ul>
        {changed.flatMap(({ line, arrived, sent, was, price }) =>
          [
            arrived && was && describeNewWeight(visit, arrived, was),
            sent && was && `${describeNewAmount(visit, sent, was)}. ${goesBack}`,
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
      {total.length > 0 && <p>{visit.words.custody.trade.weights.newTotal({ total: formatMoney(visit, ...total) })}</p>}
    </>
  );
}

/** Otherwise whoever asked would take the sale for corrected. */
function DeclinedCorrection({ visit, sales, sale, cancellation }: SaleProps) {
  const declined = readsCommunity(visit.viewer) && !cancellation ? sales.declined.get(sale) : undefined;
  if (!declined) return null;
  const { at, by, proposedBy, isCancellation } = declined;
  const { declined: describe } = visit.words.custody.trade[isCancellation ? 'cancel' : 'weights'];
  return (
    <p class="wait sale-answers no-print">
      {describe({ name: visit.name(by), author: visit.name(proposedBy), day: visit.say.day(at) })}
    </p>
  );
}

export function WaitingCorrection(props: SaleProps) {
  const { visit, sale, waiting } = props;
  if (!waiting) return <DeclinedCorrection {...props} />;
  const { trade, corrections } = visit.words.custody;
  const { cancellation, proposedBy } = waiting;
  const words = cancellation
    ? trade.cancel
    : { ...corrections, asks: corrections.isItRight, waits: corrections.states.waiting };
  const reader = visit.isPast ? undefined : visit.viewer.person;
  const { seconds, decliners } = props.correctorsFor(proposedBy);
  const mayConfirm = seconds.some((person) => person === reader);
  const mayDrop = [proposedBy, ...decliners].some((person) => person === reader);
  const path = `/sales/${sale}/corrections/${waiting.correction}`;
  return (
    <Section class={mayConfirm ? 'yours' : undefined} title={mayConfirm ? words.asks : words.waits}>
      <p>
        {corrections.enteredBy({ name: visit.name(proposedBy) })}: {cancellation && <q>{cancellation.reason}</q>}
      </p>
      {cancellation ? (
        <>
          <p>{trade.cancel.effect}</p>
        </>
      ) : (
        <ProposedFigures {...props} waiting={waiting} />
      )}
      <InPublishedReport visit={visit} at={listTimesSold(props)} />
      {!mayConfirm && seconds.length > 0 && (
        <p>{corrections.whoCan({ names: formatNames(visit, seconds, 'disjunction') })}</p>
      )}
      <div class="acts">
        {mayConfirm && <ActionButton action={`${path}/confirmation`}>{words.confirm}</ActionButton>}
        {mayDrop && (
          <ActionButton action={`${path}/refusal`} variant="secondary">
            {mayConfirm ? words.decline : words.withdraw}
          </ActionButton>
        )}
      </div>
      {mayConfirm && !mayDrop && <p>{corrections.involved}</p>}
    </Section>
  );
}

export function describeChange(visit: Visit, { was, arrived, formerSent, sent, formerPrice, price }: Change): string {
  if (!arrived || !was) return describeNewPrice(visit, price, formerPrice);
  if (!sent || !formerSent) return describeNewWeight(visit, arrived, was);
  const { followed, stayed } = visit.words.custody.trade.reached;
  const amounts = describeNewAmount(visit, sent, formerSent);
  return compare(arrived, was) === 0
    ? stayed({ amounts, arrived: formatExactQuantity(visit, arrived) })
    : followed({ amounts });
}

function describeNewValue(visit: Visit, { formerValue, value }: Change): string | undefined {
  if (!formerValue || !value) return undefined;
  const [right = '', wrong = ''] = [value, formerValue].map((one) => formatMoney(visit, one));
  return right === wrong ? undefined : visit.words.custody.corrections.insteadOf({ right, wrong });
}

/** For example `Corrected on 4 January 2027: Copper: 400 kg instead of 370 kg.` */
export function summariseChange(visit: Visit, lines: readonly SaleLine[], change: Change): string {
  const line = lines.find(({ key }) => key === change.transfer);
  return visit.words.custody.trade.changed({
    day: visit.say.dayAndYear(change.at),
    line: line ? nameLine(visit, lines, line) : '',
    change: describeChange(visit, change),
  });
}

export function LaterChanges({ visit, sales, lines, changes }: SaleProps) {
  const { corrections: words } = visit.words.custody;
  return changes.length === 0 ? null : (
    <Section title={words.title}>
      <List>
        {changes.map((change) => {
          const { transfer, at, proposedBy, confirmedBy } = change;
          const detail = [
            describeNewValue(visit, change),
            visit.say.dayAndTime(at),
            describeCorrectors(visit, proposedBy, confirmedBy),
          ];
          return (
            <ListItem
              title={`${nameLine(visit, lines, sales.line.require(transfer))}: ${describeChange(visit, change)}`}
              detail={detail.filter(Boolean).join(' · ')}
            />
          );
        })}
      </List>
    </Section>
  );
}
