import { defineRejections } from '#kernel';

export const settlementRejections = defineRejections({
  NoSuchSettlement: [404, 'there is no such settlement', 'The next payday lists those that are open.'],
  MayNotSettleDebt: [403, 'only a keeper or a steward can settle a debt', 'Ask one of them.'],
  MayNotConfirmSettlement: [
    403,
    'you cannot confirm this settlement',
    'Another keeper or steward confirms it, and never the member who owes.',
  ],
  MayNotWithdrawSettlement: [
    403,
    'you cannot withdraw this settlement',
    'Ask a keeper or steward whose debt it is not.',
  ],
  SettlementNotOpen: [
    409,
    'this settlement was withdrawn, or a payday has taken it into account',
    'To undo one that a payday took into account, strike out that payday.',
  ],
  NothingToSettle: [422, 'an amount is 0', 'Enter an amount above 0.'],
  MoreThanTheDebt: [
    422,
    'the member does not owe that much in this currency',
    'Enter no more than the next payday shows as paid too much, less what other settlements cover.',
  ],
  OtherPayNeeded: [
    422,
    'a debt can only be set against the pay of another entry, or pay in another currency',
    'Name that pay if the debt is set against it, and otherwise leave it out.',
  ],
  AmountsDiffer: [422, 'the two amounts are in the same currency, but differ', 'Enter the same amount for both.'],
  MoreThanThePay: [
    422,
    'the pay that would bear the debt is less than that',
    'Enter no more than that member gets on the next payday, in that currency.',
  ],
});
