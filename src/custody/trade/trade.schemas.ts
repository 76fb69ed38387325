import { namesSchema } from '#community/directory/names.service.ts';
import { instant, listOf, objectOf, orNull, quantity, rowOf, text, textOrNull, uuid } from '#http';
import { UNITS } from '#kernel';
import { TRANSFER_STATES } from '../material-custody/transfer.rows.ts';
import type { Money } from './money.ts';
import { PRICE_BASES, type Price } from './price.ts';
import type { LineChange } from './sale.events.ts';
import type { SaleLine, SaleShown } from './sales.queries.ts';
import { SALE_KINDS } from './sales.tables.ts';
import { salesView } from './sales.view.ts';
import { SALE_STANDINGS } from './standing.ts';
import type { MaterialTotal, Proceeds, SalesTotals } from './totals.ts';

export const NAMED = ['owner', 'to'] as const;

const sale = uuid('The sale’s id.');
const to = uuid('The buyer’s id.');
const currency = text('The ISO 4217 code.');
const money = { amount: text('An exact decimal, rounded half up to the currency’s smallest unit.'), currency };
export const price = (description: string) => ({
  ...objectOf<Price, 'currency'>(
    {
      amount: text('An exact decimal. A gift has the price 0, and no currency.'),
      per: { enum: PRICE_BASES, description: 'The unit that the price is for, or the whole line.' },
    },
    { currency },
  ),
  description,
});

export const forbiddingRule = {
  type: 'object',
  properties: {
    kind: text('`barrier`, `expulsion`, or the kind of a protocol’s clause.'),
    protocol: text('The protocol’s code, for a clause.'),
    clause: text('The clause’s id within the protocol.'),
    barrier: uuid('The barrier’s id.'),
    proposal: uuid('Id of the proposal that expelled the buyer.'),
    title: text('The title that the protocol or barrier had then.'),
    words: text('What the clause or barrier said, in English.'),
  },
  required: ['kind'],
};

export const lineSchema = objectOf<SaleLine & { names: unknown }>({
  key: uuid('Id of the line’s transfer.'),
  sale,
  lot: uuid('Id of the lot that changes hands.'),
  material: text(),
  from: uuid('Id of the party that held the lot.'),
  owner: uuid('The seller’s id.'),
  to,
  kind: {
    enum: SALE_KINDS,
    description:
      'Whether the community or a facility sold it to an outsider or to a member. `other` counts in no total.',
  },
  state: { enum: TRANSFER_STATES, description: 'What became of the line’s offer.' },
  sentOn: text('The day on which it was offered.'),
  day: text('The day on which it changed hands or, until then, was offered.'),
  enteredOn: text('The day on which its offer came into the books.'),
  broke: listOf(
    forbiddingRule,
    'The rules that it broke, as corrected. Empty once it is cancelled, and for all but members and auditors.',
  ),
  unit: { enum: UNITS },
  sent: text('How much was sent.'),
  arrived: textOrNull('How much arrived, after all corrections. Null unless the line is accepted.'),
  buyersWeight: textOrNull(
    'What the buyer’s scale showed, if that is known. No keeper’s correction replaces a weight that the buyer entered.',
  ),
  isWeighed: {
    type: 'boolean',
    description: 'Whether the buyer or keepers stated `arrived`, so that it stays if the intake is corrected.',
  },
  refused: text('How much of that the buyer refused.'),
  amount: text('How much was accepted, after all corrections. Zero if the sale was cancelled.'),
  returned: text('How much the buyer has given back since.'),
  kept: text('`amount` less `returned`. Totals add this.'),
  valueKept: orNull(objectOf<Money>(money), 'The value of `kept`, if it has one. Totals add this.'),
  price: orNull(price('The agreed price.'), 'Null if none was recorded, or you may not see it.'),
  value: orNull(
    objectOf<Money>(money),
    'The value of `amount`, as on the delivery note. Null for a gift, without a price, or unless the line is accepted.',
  ),
  names: namesSchema(NAMED),
});

const proposedBy = 'Id of the person who entered it.';
const confirmedBy = 'Id of the person who confirmed it.';
const reason = 'What was wrong with the sale.';

const change = rowOf(salesView.tables.change, {
  key: 'A unique key for this row.',
  at: instant('When it took effect.'),
  proposedBy,
  confirmedBy,
  was: quantity('The weight before. Null if the price changed.'),
  arrived: quantity('The new weight. Null if the price changed.'),
  formerSent: quantity('What counted as sent before. Null unless an earlier entry, such as the intake, was corrected.'),
  sent: quantity('What counts as sent since. Null like `formerSent`.'),
  formerValue: { ...objectOf<Money>(money), description: 'The line’s value before, if it had one that you may see.' },
  value: { ...objectOf<Money>(money), description: 'The line’s value afterwards, if it has one that you may see.' },
  formerPrice: price('The price before, if there was one.'),
  price: price('The new price, if there is one.'),
});

const lineChange = objectOf<LineChange, 'arrived' | 'sent' | 'was' | 'price'>(
  { lot: uuid() },
  {
    arrived: quantity('The new weight.'),
    sent: quantity('How much really left, if the line was typed too high.'),
    was: quantity('The amount that `arrived` or `sent` replaces.'),
    price: orNull(price('The new price.'), 'Null takes the price away.'),
  },
);

const waiting = rowOf(salesView.tables.waiting, {
  key: sale,
  correction: uuid('The correction’s id.'),
  proposedBy,
  lines: listOf(lineChange, 'What would change.'),
  cancellation: orNull(objectOf({ reason: text(reason) }), 'Null unless the sale is to be cancelled.'),
});

const cancellation = rowOf(salesView.tables.cancellation, {
  key: sale,
  at: instant('When it took effect.'),
  proposedBy,
  confirmedBy,
  reason: { type: ['string', 'null'], description: `${reason} Null for all but members and auditors.` },
});

const total = listOf(objectOf<Money>(money), 'What the lines fetched in each currency, less what came back.');

export const saleSchema = objectOf<SaleShown & { names: unknown }>({
  sale,
  to,
  standing: {
    enum: SALE_STANDINGS,
    description:
      'It is `sold` while the buyer keeps any of it, `returned` once all has come back, and `ended` if no line was accepted.',
  },
  lines: listOf(lineSchema, 'The lines that you may see.'),
  total,
  changes: listOf(change, 'Every later change of a line’s amounts or price, oldest first.'),
  waiting: orNull(waiting, 'The correction that waits for a second person. Only members see it.'),
  cancellation: orNull(cancellation, 'Null unless the sale was cancelled.'),
  names: namesSchema(['to']),
});

const proceeds = objectOf<Proceeds>({
  ...money,
  priced: text('How much was sold in this currency.'),
  average: textOrNull('The average price of a kilogram, litre or piece, to four places.'),
});

const ofMaterial = {
  material: text(),
  unit: { enum: UNITS },
  amount: text('What was accepted and has not come back, in kilograms, litres or pieces.'),
  given: text('How much of it was a gift.'),
  withoutPrice: text('How much of it has no price.'),
  returned: text('How much has come back. It is in no other figure.'),
  values: listOf(proceeds, 'What it fetched in each currency.'),
};

export const totalsSchema = objectOf<SalesTotals>({
  total,
  withoutPrice: listOf(quantity(), 'How much has no price.'),
  byMaterial: listOf(objectOf<MaterialTotal>(ofMaterial), 'Sales to outsiders.'),
  byBuyer: listOf(objectOf({ to, ...ofMaterial }), 'The same sales, by buyer and material.'),
  toMembers: listOf(objectOf<MaterialTotal>(ofMaterial), 'Sales to members.'),
});
