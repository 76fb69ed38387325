// Rejections for lending a lot, changing its day, and recording its return.
import { defineRejections } from '#kernel';

export const loanRejections = defineRejections({
  NotALoan: [422, 'a loan cannot pass ownership, and a lot cannot be lent to its own owner', 'Hand it over instead.'],
  ReturnDayNeeded: [422, 'a loan to an outside party needs a return date', 'Choose the day when it is due back.'],
  LoanStaysInside: [
    409,
    'this lot is on loan without a return date, so it cannot go to an outside party',
    'Give it back. Its lender can then lend it to them.',
  ],
  OnlyOwnerWritesOffLoan: [
    403,
    'only its owner can write off a lot that is on loan',
    'Tell the owner what happened, or a keeper if it belongs to the community.',
  ],
  LoanNotAccepted: [
    409,
    'the borrower has not accepted this loan, so it can only end as a whole',
    'Record the return without an amount, a place or a date.',
  ],
  ReturnDayHasPassed: [422, 'the return date has passed', 'Choose today or a later day.'],
  DueThatDayAlready: [
    409,
    'it is already due back on that day',
    'Nothing more is needed, unless you meant another day.',
  ],
  OwnLoan: [
    403,
    'you cannot extend your own loan, or give its return an earlier date',
    'Ask the lender, or another keeper if the community lent it.',
  ],
  NotTheLender: [
    403,
    'only the lender can change the day of a loan',
    'Ask them, or a keeper if the community lent it.',
  ],
  NotOnLoan: [409, 'this lot is not on loan', 'It may be back already. Reload to see where things stand.'],
  OnlyKeepersRecordReturns: [
    403,
    'only a keeper can record that a loan came back',
    'Ask a keeper, or have the borrower give it back on the lot’s page.',
  ],
  LenderMustAccept: [
    409,
    'this lender has to confirm the return themselves',
    'The borrower gives it back on the lot’s page, and the lender accepts it.',
  ],
});
