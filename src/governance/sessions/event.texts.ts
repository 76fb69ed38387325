// What the record and My page say about this feature's events.

export const sessionsEvents = {
  acts: {
    PollsClosed: 'Closed a vote early',
    MarkedPresent: 'Marked somebody as present',
    MarkedAbsent: 'Corrected who was present',
    AgendaRevised: 'Changed an agenda',
    CheckedIn: 'Came to a session',
    CheckedOut: 'Left a session',
    SessionCalledOff: 'Called off a session',
    SessionClosed: 'Closed a session',
    SessionConvened: 'Convened a session',
    SessionOpened: 'Opened a session',
  },
  recordSentences: {
    CheckedIn: '{person} came to a [session](/sessions/{session}).',
    SessionConvened: '{actor} called a [session](/sessions/{session}) for {beginsAt}.',
  },
  recordLabels: {
    ItemNoted: 'A note was added to the minutes',
  },
};
