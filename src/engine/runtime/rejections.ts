// Rejections that the runtime can give for any command. `details.retryAfter` is in seconds.
import { defineRejections } from '#kernel';

/** An earlier try may have been stored without its sender knowing, so no 503 may say that nothing was recorded. */
const SEND_IT_AGAIN =
  'Send the same form again in a moment, or the same request with the same Idempotency-Key. It will not be done twice.';

export const runtimeRejections = defineRejections({
  IdempotencyKeyReused: [
    422,
    'this form or Idempotency-Key was already used to send something different',
    'Reload the form, or use a new key.',
  ],
  BallotAlreadyReceived: [
    409,
    'a secret ballot that was sent with this form or Idempotency-Key has already arrived',
    'That ballot is on record, and this one is not compared with it. To change it, reload the form or use a new key.',
  ],
  NothingToDo: [
    409,
    'this would not change anything',
    'It may already have been done. Reload to see where things stand.',
  ],
  StreamChanged: [
    412,
    'this has changed since you last read it',
    'Nothing was done. Read the latest version, then try again.',
  ],
  KeyDestroyed: [
    410,
    'this person was erased, and their key destroyed',
    'Nothing more can be stored about them. To take part again, they need a new invitation and a new account.',
  ],
  CommandTooLarge: [413, 'this is too much to record in one step', 'The limit is 900 KiB. Shorten it or split it up.'],
  TooMuchContention: [503, 'the service is handling too many requests like this at once', SEND_IT_AGAIN],
  LogUnavailable: [
    503,
    'the service cannot save anything right now',
    `${SEND_IT_AGAIN} If it keeps happening, tell whoever runs the service.`,
  ],
  OutcomeUnknown: [503, 'the service cannot tell yet whether this was saved', SEND_IT_AGAIN],
  ClockUntrusted: [
    503,
    'the service has paused because its clock may be wrong',
    'This protects deadlines. Try again in a minute. If it keeps happening, tell whoever runs the service.',
  ],
  PositionBeyondHead: [
    422,
    'the record has not reached this position yet',
    'Choose an earlier one, or try again later.',
  ],
  ViewLagging: [503, 'the service is still catching up with the latest changes', 'Try again in a moment.'],
  ShuttingDown: [503, 'the service is shutting down', 'Try again once it is back.'],
});
