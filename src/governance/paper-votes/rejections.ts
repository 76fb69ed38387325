// Rejections for commands at polling stations.
import { defineRejections } from '#kernel';

export const pollingRejections = defineRejections({
  NoPaperVote: [
    409,
    'this vote does not take paper ballots',
    'No time was set aside to count them when the vote was called. Ask members to vote online.',
  ],
  OfficerIsParty: [
    422,
    'someone you named cannot be a polling officer',
    'Choose members other than yourself who are not arbiters and are not involved in the matter.',
  ],
  OfficersStay: [
    409,
    'polling officers cannot be replaced once voting has started',
    'Keep those who remain, and add others only to bring the number back to two.',
  ],
  NoSuchStation: [404, 'this vote has no such polling station', 'Check the name, or ask two stewards to open it.'],
  NotAnOfficer: [403, 'you are not a polling officer here', 'Ask one of the station’s officers to do this.'],
  CanvassOver: [
    409,
    'the period for counting papers and deciding claims has ended or not yet begun',
    'Check the proposal’s deadlines.',
  ],
  InvalidFigures: [
    422,
    'these figures do not match the vote',
    'Enter at least one paper, use only the choices on the ballot, and list each choice once.',
  ],
  BatchSettled: [
    409,
    'two officers have already agreed on this batch, or on one with the same scan',
    'If the figures are wrong, correct that batch.',
  ],
  BatchNotAgreed: [
    409,
    'this batch cannot be corrected, because two officers have not agreed on it yet',
    'Enter its figures again instead.',
  ],
  SecondOfficerNeeded: [
    409,
    'you have already entered this',
    'Ask a second officer at the same station to confirm it.',
  ],
  MorePapersThanMarks: [
    422,
    'there would be more papers than people marked as having voted',
    'Count again. If there are still too many, remove the surplus at random without reading them.',
  ],
});
