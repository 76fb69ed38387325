// Rejections for a handover that a keeper records for somebody without an account.
import { defineRejections } from '#kernel';

export const recordedHandoverRejections = defineRejections({
  OnlyKeepersRecord: [
    403,
    'only a keeper can record a handover for somebody without an account',
    'Ask a keeper to record it.',
  ],
  InvolvedCannotRecordReturn: [
    403,
    'you were involved in the dispute about this lot, so you cannot record its return',
    'Ask one of its judges, or an uninvolved keeper or steward.',
  ],
  AnswersForItself: [
    409,
    'somebody in this handover has an account, and has to offer or accept the lot themselves',
    'Use an ordinary offer, and leave it to them to answer.',
  ],
  NotOurHandover: [
    403,
    'this handover is between two outside parties, and the lot is not ours',
    'You can only record a lot that leaves us, comes back to us, or belongs to us.',
  ],
});
