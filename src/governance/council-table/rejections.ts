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
    'the council is no longer the one that met',
    'Somebody has joined or left it since, or the community had not been founded here yet. Let today’s council vote again.',
  ],
  NotEveryCouncillor: [422, 'each councillor must be marked once, and nobody else', 'Check who sits on the council.'],
  TooFewTookPart: [
    422,
    'fewer than two councillors took part, so nobody could confirm this vote',
    'Check the marks. If they are right, note in the minutes that the council could not decide.',
  ],
  YesWasDisowned: [
    409,
    'a councillor whom you marked Yes has already said that this was not their vote',
    'Ask them how they voted, or let the council vote again.',
  ],
  RecordChanged: [
    409,
    'this record has been replaced, or no longer stands',
    'Open the proposal again to see where it stands.',
  ],
  TookNoPart: [
    403,
    'only a councillor who took part in this vote can confirm it',
    'Ask one who voted yes or no, or who abstained.',
  ],
  NotAtTheTable: [403, 'this record says nothing about you', 'If you think that it is wrong, dispute the vote.'],
  RecordAnsweredAlready: [409, 'you have already answered this record', 'You do not need to do anything else.'],
  NotTheRecorder: [403, 'only the person who recorded this vote can take it back', 'Get in touch with them.'],
  RecordIsFinal: [
    409,
    'the time to challenge this record is over',
    'The council or the members can change the decision by a new vote.',
  ],
});
