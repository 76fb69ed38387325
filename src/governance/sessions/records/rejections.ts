// Why a vote at the council's table cannot be recorded, confirmed, disowned or taken back.
import { defineRejections } from '#kernel';

export const tableRejections = defineRejections({
  MayNotRecordVote: [403, 'only a steward or this meeting’s secretary can record its votes', 'Ask one of them.'],
  MeetingTooLongAgo: [
    409,
    'this meeting was more than 30 days ago, so its votes can no longer be recorded or confirmed',
    'Let the council vote again.',
  ],
  CouncilHasChanged: [
    409,
    'the council has changed since this meeting, and too few who said yes are still on it',
    'They must be more than half of today’s council, and at least two. Check the marks. If they are right, let today’s council vote again.',
  ],
  NoPowersThen: [
    409,
    'when this meeting was held, the charter did not let the council decide this',
    'Check the day of the meeting. If it is right, let the council vote again.',
  ],
  NotEveryCouncillor: [
    422,
    'each councillor must be marked once, and nobody else',
    'Check who sat on the council when it met.',
  ],
  TooFewTookPart: [
    422,
    'fewer than two councillors took part, so nobody could confirm this vote',
    'Check the marks. If they are right, note in the minutes that the council could not decide.',
  ],
  RecordChanged: [
    409,
    'this record has been replaced, or no longer stands',
    'Open the proposal again to see where it stands.',
  ],
  NobodyLeftToVouch: [409, 'too few of those who could confirm this record are left', 'Let the council vote again.'],
  NotAtTheTable: [403, 'this record says nothing about you', 'If you think that it is wrong, dispute the vote.'],
  RecordAnsweredAlready: [409, 'you have already answered this record', 'You do not need to do anything else.'],
  NotTheRecorder: [403, 'only the person who recorded this vote can take it back', 'Get in touch with them.'],
  RecordIsFinal: [
    409,
    'this record has been counted, and can no longer be changed',
    'The council or the members can change the decision by a new vote.',
  ],
});
