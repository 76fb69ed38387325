// How the API shows a settlement.
import { listOf, objectOf, orNull, rowOf, text, uuid } from '#http';
import { SETTLEMENT_WAYS } from './settlement.events.ts';
import { SETTLEMENT_STATES, settlementsView, type SettlementRow } from './settlements.view.ts';

export const SETTLEMENT = rowOf(settlementsView.tables.settlement, {
  key: { format: 'uuid', description: 'The settlement’s id.' },
  at: 'When it was entered.',
  position: 'The log position at which it was entered.',
  by: 'Id of the keeper or steward who entered it.',
  member: 'Id of the member who was paid too much.',
  amount: 'How much of the debt it settles.',
  currency: 'The debt’s ISO 4217 code.',
  way: { enum: SETTLEMENT_WAYS, description: 'How the debt is settled.' },
  against: orNull(
    objectOf({
      member: uuid('Id of the member whose pay bears it.'),
      amount: text('What is taken off that pay.'),
      currency: text('The ISO 4217 code.'),
    }),
    'Null unless the debt is set against other pay.',
  ),
  reason: { type: ['string', 'null'], description: 'Why it is settled. Null once its author is erased.' },
  state: {
    enum: SETTLEMENT_STATES,
    description: 'It is `settled` once a payday takes it into account, and `fallen` if that payday is struck out.',
  },
  confirmedBy: 'Id of the keeper or steward who confirmed it. It equals `by` if there was nobody else.',
  withdrawnBy: 'Id of the keeper or steward who withdrew or declined it.',
  payday: 'Id of the payday that took it into account.',
  counted: orNull(
    objectOf({ amount: text('What the debtor is credited.') }, { taken: text('What is taken off the other pay.') }),
    'What it counts for on a payday or in its preview. That is less than was entered if the debt or the other pay has shrunk.',
  ),
});

export const SETTLEMENTS = listOf(SETTLEMENT, 'The settlements of debts, oldest first.');

/** The figures that settlements add to a member's pay, and to a payday's totals. */
export const SETTLED_FIGURES = {
  paidBack: text('Debt that was paid back.'),
  letGo: text('Debt that the community lets go.'),
  setAgainst: text('Debt that is set against the pay of another entry, or in another currency.'),
  takenForDebt: text('What is taken off for the debt of another entry, or in another currency.'),
};

export const showSettlement = (row: SettlementRow, secrets: { open(sealed: string): string | undefined }) => ({
  ...row,
  reason: secrets.open(row.reason) ?? null,
});
