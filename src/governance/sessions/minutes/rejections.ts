// Rejections for commands on minutes and agreements.
import { defineRejections } from '#kernel';

export const minutesRejections = defineRejections({
  MinutesAreApproved: [
    409,
    'these minutes are approved, so they cannot change',
    'A later meeting can replace an agreement with a new one.',
  ],
  NoSuchAgreement: [404, 'these minutes have no such agreement', 'It may have been struck out. Read the minutes.'],
  NoSuchRecordedVote: [
    422,
    'this meeting has recorded no vote on that decision',
    'Record the vote first, and then its task.',
  ],
  AgreementUnchanged: [409, 'the agreement is the same as before', 'There is nothing to save.'],
  TooManyAgreements: [409, 'these minutes already have 100 agreements', 'Put several things in one agreement.'],
  NotAnEarlierAgreement: [
    422,
    'an agreement can only replace one that an earlier meeting made, and that still stands',
    'Choose another. To change one from this meeting, correct it.',
  ],
  DueBeforeSession: [422, 'this day is before the meeting', 'Choose a later day, or leave it out.'],
  DoerIsNoMember: [422, 'only a member can be named to do it', 'Choose a member, or put the name in the text.'],
  NothingToTick: [409, 'this agreement leaves nothing to do', 'It names no member and no day, or it was replaced.'],
  NotYoursToTick: [403, 'only the member who does it, or a steward, can tick it', 'Tell one of them that it is done.'],
  NotInThePast: [422, 'this day is still to come', 'Choose the day on which you met. For a later day, call a meeting.'],
  NotALaterSession: [
    409,
    'minutes are approved at a later ordinary meeting',
    'Wait until a steward has opened the next one.',
  ],
  SecretaryIsNoMember: [422, 'only a member can take the minutes', 'Choose a member.'],
  WasNoMemberThen: [422, 'this person was not a member at the time of the meeting', 'Name guests in a note.'],
  WasNotLeftUnopened: [
    409,
    'minutes are begun afterwards only for a meeting that ended without being opened',
    'If it is still under way, open it. If it has minutes, write in those.',
  ],
  ObjectionStands: [409, 'you have already objected to this', 'To say something else, withdraw that objection first.'],
  NotYourObjection: [409, 'this objection was withdrawn, or is not yours', 'Only its author can withdraw it.'],
  OtherBodysMinutes: [
    409,
    'the council and the members each approve their own minutes',
    'Leave it to one of them, at their next meeting.',
  ],
  NotAtSession: [403, 'only a member who is at the meeting can confirm this', 'Check in first.'],
  WroteTheMinutes: [403, 'you wrote part of these minutes', 'Ask another member who is at the meeting to confirm.'],
  ApprovalOnSameDay: [
    409,
    'minutes cannot be approved on the day of their meeting',
    'Approve them at a meeting on a later day.',
  ],
  TooFewToApprove: [
    409,
    'too few people are at this meeting to approve minutes',
    'Two members must check themselves in. At a council’s meeting, two people must be ticked as present.',
  ],
  VoteStillWaits: [
    409,
    'a vote of that meeting still waits for councillors to confirm it',
    'Approve the minutes after that, or the vote would never count.',
  ],
  MinutesChanged: [409, 'the minutes were corrected after you opened them', 'Read them again before you confirm.'],
});
