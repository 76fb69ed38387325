import { defineRejections } from '#kernel';

export const disputeRejections = defineRejections({
  NotContestable: [
    409,
    'this vote cannot be disputed now',
    'Where the charter allows disputes, they are open for a limited time after the result is certified. Check the proposal’s deadlines.',
  ],
  NoStanding: [
    403,
    'only people affected by this vote can dispute it',
    'That means its proposer, anyone it is about, and anyone who was on its roll, was struck off it or claimed a place on it. ' +
      'Raise your concern with one of them.',
  ],
  DisputedAlready: [
    409,
    'you have already disputed this vote',
    'You can correct your complaint until a judge gives an opinion.',
  ],
  TooManyDisputes: [
    409,
    'this vote has reached the limit of 100 disputes',
    'You can join an open dispute by making the same complaint.',
  ],
  RecountedAlready: [
    409,
    'a recount has already been held or ordered',
    'A second would count the same ballots. See the vote’s disputes for the result.',
  ],
  CouldNotChangeOutcome: [
    422,
    'too few ballots are affected to change the outcome',
    'The vote cannot be annulled for that. Check the number, or ask for a recount unless it was a show of hands.',
  ],
  NoSuchDispute: [
    404,
    'this dispute could not be found',
    'It may have been joined to another one. Check the vote’s list of disputes.',
  ],
  NotTheDisputant: [403, 'only the person who made this complaint can correct it', 'Get in touch with them.'],
  HeardAlready: [
    409,
    'a judge has already given an opinion, so what was said can no longer be corrected',
    'Wait for the ruling.',
  ],
  NotNamedInDispute: [
    403,
    'only the people whom the complaint names can answer it here',
    'Write a comment on the proposal instead.',
  ],
  DisputeAnsweredAlready: [
    409,
    'you have already given your side',
    'You can correct it until a judge gives an opinion, or comment on the proposal.',
  ],
  NoAnswerToCorrect: [409, 'you have given no answer in this dispute', 'You can correct only what you wrote yourself.'],
  NotAnArbiter: [403, 'only the serving judges of this dispute can do this', 'Leave the ruling to them.'],
  OpinionGivenAlready: [409, 'you have already given this opinion', 'You can change it until there is a ruling.'],
  DisputeSettled: [
    409,
    'this can no longer be done in this dispute',
    'It may have been decided, or its deadline may have passed. Reload to see where things stand.',
  ],
});
