import { defineRejections } from '#kernel';

export const correctionRejections = defineRejections({
  NoEntryToCorrect: [
    422,
    'this lot has no such intake, write-off or find',
    'Choose one of its entries. For a part, correct the lot it came from. For what a run used or made, correct the run.',
  ],
  MayNotCorrect: [
    403,
    'you cannot correct this entry',
    'Ask a keeper, or someone who acts for the party that held the lot at the time.',
  ],
  EntrySaysSoAlready: [422, 'the entry already has this amount', 'Enter the amount it should have.'],
  StrikingOutNeedsReason: [
    422,
    'an entry can only be struck out with a reason',
    'Say why it should not be on the books.',
  ],
  RecoveryCannotGrow: [
    422,
    'a recovery can only be corrected downwards',
    'If more has come back, record another recovery.',
  ],
  ArrivalTooSmall: [
    422,
    'with this amount, nothing would have been accepted',
    'Enter all that arrived, including any refused part.',
  ],
  RestCannotGoBack: [
    409,
    'this lot has changed hands again, or did not come from our stock, so the rest cannot go back',
    'Correct what arrived, and book the rest as lost. If it came back, record a return.',
  ],
  CorrectionBlocked: [
    409,
    'later entries stand in the way of this correction',
    'Correct or undo them first, then try again.',
  ],
  NoSuchCorrection: [404, 'this correction could not be found', 'Check the link, or look for it on the lot’s page.'],
  CorrectionSettled: [409, 'this correction is no longer waiting', 'Reload to see where things stand.'],
  CorrectionOvertaken: [
    409,
    'the entry has been corrected since this was proposed',
    'Decline this correction, and check the entry again.',
  ],
  MayNotSecondCorrection: [
    403,
    'a second keeper must check this correction',
    'Ask another keeper or, if there is none, a steward.',
  ],
  InvolvedCannotDecline: [
    403,
    'you were involved in the dispute about this, so you cannot decline its correction',
    'Confirm it, or tell the judges why it is wrong.',
  ],
  NoCorrectionToAcknowledge: [
    409,
    'this correction is not waiting for you to read it',
    'You do not need to do anything else.',
  ],
});
