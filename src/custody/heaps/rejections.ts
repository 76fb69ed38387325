// Why a lot cannot be moved, written off or recovered.
import { defineRejections } from '#kernel';

export const heapRejections = defineRejections({
  NotYoursToUse: [
    403,
    'you cannot use up or dispose of this lot, because it belongs to someone else',
    'Return it to its owner, who can then give it to you.',
  ],
  DisposalNeedsCode: [
    422,
    'a disposal needs its recovery or disposal code',
    'Choose the code on the waste transfer note, such as R3 or D10.',
  ],
  CodeIsForDisposal: [
    422,
    'only a disposal has a recovery or disposal code',
    'Leave the code out, or record a disposal.',
  ],
  LossNeedsReason: [422, 'lost or taken material needs an explanation', 'Say what happened, as far as you know.'],
  NothingIsMissing: [
    409,
    'no material stolen from this lot’s owner is still missing from it',
    'Record the material as found, or take it in as a new lot.',
  ],
  MoreThanWasTaken: [
    422,
    'that is more than went missing',
    'Enter no more than is missing, and record the rest as found.',
  ],
  LotIsThereAlready: [409, 'the lot is already at that place', 'Choose another place, or leave it where it is.'],
});
