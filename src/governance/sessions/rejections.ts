// Rejections for commands on sessions.
import { defineRejections } from '#kernel';

export const sessionRejections = defineRejections({
  NoSuchSession: [409, 'this meeting is over, was called off or does not exist', 'Check the list of meetings.'],
  SessionNotBegun: [409, 'the meeting has not begun yet', 'Try again at its start time.'],
  SessionNotOpen: [409, 'the meeting is not open', 'If it has yet to start, open it first.'],
  SessionIsOpen: [409, 'the meeting is already open', 'You can close it, but you cannot call it off.'],
  MayNotConvene: [
    403,
    'you cannot call or chair this meeting',
    'Stewards run ordinary meetings, and the charter says who runs emergency ones. Ask a steward.',
  ],
  NotTheConvener: [
    403,
    'only the person who called this emergency meeting can cancel it or end it early',
    'Get in touch with them.',
  ],
  InvalidSessionTime: [
    422,
    'the meeting cannot be held at these times',
    'Choose a start within a year and an end up to seven days later. ' +
      'An emergency meeting must start within two weeks and last a day at most.',
  ],
  NoEmergencySessions: [
    409,
    'emergency procedure is not available here',
    'The charter does not allow it, or this is an ordinary meeting. Use an ordinary meeting or vote.',
  ],
  NoticeTooShort: [422, 'this start time has passed or gives members too little notice', 'Choose a later time.'],
  EmergencyTooSoon: [
    409,
    'another emergency meeting is planned, under way or too recent',
    'Choose a later time, or call an ordinary meeting.',
  ],
  NothingToDecide: [422, 'an emergency meeting needs something to decide', 'Add a proposal to the agenda.'],
  AgendaIsCalled: [
    409,
    'the agenda of an emergency meeting cannot be changed',
    'Members rely on it when deciding whether to come. Take other business to another meeting.',
  ],
  AwaitsShowOfHands: [
    409,
    'a proposal that this meeting is to decide must stay on the agenda',
    'If no hands are counted, it goes back to discussion when the meeting ends.',
  ],
  OnlyStewardClosesNow: [
    403,
    'a show of hands is still to be counted, so only a steward can close the meeting',
    'Wait for the tellers, or ask a steward.',
  ],
  HasNoMinutes: [409, 'this meeting has no minutes', 'They begin when somebody opens it.'],
  AgendaUnchanged: [409, 'the agenda is the same as before', 'There is nothing to save.'],
  AlreadyOnAgenda: [409, 'this is already on the agenda', 'You do not need to add it again.'],
  AgendaIsFull: [409, 'the agenda already has 100 items', 'Ask a steward to shorten it, or wait for the next meeting.'],
  NotYourItem: [
    409,
    'you can take back only your own item, and only until the meeting is opened',
    'Ask a steward to change the agenda.',
  ],
  EmergencyIsFixed: [
    409,
    'an emergency meeting cannot repeat or move',
    'Members rely on its notice. Call it off and call another.',
  ],
  SessionHasBegun: [
    409,
    'the meeting’s start time has passed, so it cannot move',
    'Call it off and call another, or open it late.',
  ],
  MoveWouldPostponeVote: [
    409,
    'a meeting cannot move once a show of hands is called for it',
    'That would move the vote too. You can call the meeting off, and the proposal goes back to discussion.',
  ],
  TimeAndPlaceUnchanged: [409, 'the time and place are the same as before', 'There is nothing to save.'],
  DoesNotRepeat: [409, 'this meeting does not repeat', 'No meeting will follow it, unless a steward calls one.'],
  NoSuchItem: [422, 'this item is not on the agenda', 'Reload to see where things stand.'],
  NotOnAgenda: [
    409,
    'this text was not on the agenda when the emergency meeting was called',
    'Put it to an ordinary vote instead.',
  ],
  VotedOnHere: [
    409,
    'this meeting has already voted on the proposal, and can only do so once',
    'Put it to an ordinary vote instead.',
  ],
});
