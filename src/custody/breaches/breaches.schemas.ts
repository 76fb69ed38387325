import { namesSchema } from '#community/directory/names.service.ts';
import { listOf, objectOf, quantity, rowOf, text, uuid, withProperties } from '#http';
import { forbiddingRule, price } from '../trade/trade.schemas.ts';
import { BREACH_OUTCOMES } from './breaches.queries.ts';
import { breachesView, type BreachLine } from './breaches.view.ts';

export const NAMED = ['to', 'enteredBy', 'answeredBy'] as const;

const line = objectOf<BreachLine, 'purpose' | 'price' | 'transfer'>(
  {
    lot: uuid('Id of the lot that the report names or, without a report, of the lot that left.'),
    material: text(),
    quantity: quantity('How much left. While it is booked, this follows the sale’s corrections, as does the price.'),
    broke: listOf(
      forbiddingRule,
      'The rules that forbade it, as corrected, when it left. Without any, the line is no breach.',
    ),
    predates: listOf(forbiddingRule, 'The rules that forbade it when it was reported, but not when it left.'),
  },
  {
    purpose: text('The code of the purpose that it was given for.'),
    price: price('The agreed price.'),
    transfer: uuid('Id of its handover, once it is booked.'),
  },
);

const row = rowOf(breachesView.tables.breach, {
  key: 'The report’s id or, without a report, the sale’s.',
  state: 'What became of it. Only `booked` counts in the stock and in sales.',
  isReported: 'False for a late sale that no rule refused any more, but that was forbidden on its day.',
  to: 'The buyer’s id.',
  lines: listOf(line, 'What left.'),
  occurredAt: 'When it left.',
  enteredBy: 'Id of the keeper who entered it.',
  enteredAt: 'When it was entered.',
  explanation: 'How it came to leave. Null if none was given, or it was erased.',
  attempts: listOf(uuid(), 'Ids of its blocked offers. They count as no refusal while it is waiting or booked.'),
  answeredBy: 'Id of the person who confirmed, declined or withdrew the report.',
  settledAt: 'When it was booked, declined or withdrawn.',
  reason: 'Why it was declined. Null if it was not, or the reason was erased.',
  sale: 'Id of its sale, once it is booked.',
});

export const breachSchema = withProperties(row, {
  outcome: {
    type: 'string',
    enum: BREACH_OUTCOMES,
    description:
      'How it stands now. A booked one is a `breach`, or `allowed`, or `afterVote` if it left before a rule took effect.',
  },
  names: namesSchema(NAMED),
});
