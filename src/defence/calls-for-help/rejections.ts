import { defineRejections } from '#kernel';

/** The maximum number of pledges per call, not counting withdrawn or removed ones. */
export const MAX_PLEDGES = 1_000;

/**
 * The hourly limit on pledges per IP address. All of them may come in one burst, because a hall full of people can
 * share an address.
 */
export const PLEDGES_AN_HOUR = 300;

export const callRejections = defineRejections({
  MayNotCallForHelp: [403, 'only members can call for help', 'Ask a member to do it.'],
  NothingToHelpWith: [
    409,
    'you can only call for help with an open incident, a gathering or a call decided by a vote, and only until ' +
      'it ends',
    'Start from the page of one of these.',
  ],
  NoSuchCall: [404, 'this call for help could not be found', 'Check that you have the whole link.'],
  CallEnded: [409, 'this call for help has ended', 'Nothing more is needed.'],
  CallEndsTooEarly: [422, 'the call would end in the past', 'Choose a later time.'],
  NoSuchNeed: [409, 'the call does not ask for this', 'The call may have been changed. Look at its needs again.'],
  NeedHasPledges: [409, 'a need with pledges cannot be dropped', 'Lower its amount, or remove its pledges first.'],
  EnoughPledged: [409, 'there is enough of this now', 'Thank you. Please look at what else is missing.'],
  PledgeTooLarge: [422, 'you are offering more than is needed', 'Enter the amount shown as missing, or less.'],
  PledgeNotInTime: [
    422,
    'that time has passed, or is after the call ends',
    'Choose a time at which help is still needed.',
  ],
  HelperNeedsName: [422, 'the organisers need a name to know who to expect', 'A first name is enough.'],
  TooManyPledges: [409, 'this call cannot take any more pledges', 'Please speak to the organisers.'],
  PledgeCountsAlready: [409, 'this pledge needs no confirming', 'You do not need to do anything.'],
  OnlyGatheringShowsCall: [
    422,
    'only a gathering has a public page that can show a call',
    'Share the call’s link instead.',
  ],
  NoSuchPledge: [404, 'this pledge could not be found', 'It may have been withdrawn or removed.'],
  PledgeArrivedAlready: [
    409,
    'this pledge is already marked as arrived',
    'If that is wrong, an organiser can remove it.',
  ],
});
