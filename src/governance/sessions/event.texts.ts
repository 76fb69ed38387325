// What the record and My page say about this feature's events.

export const sessionsEvents = {
  acts: {
    PollsClosed: 'Closed a vote early',
    MarkedPresent: 'Marked somebody as present',
    MarkedAbsent: 'Corrected who was present',
    AgendaRevised: 'Changed an agenda',
    CheckedIn: 'Came to a meeting',
    CheckedOut: 'Left a meeting',
    SessionCalledOff: 'Cancelled a meeting',
    SessionClosed: 'Closed a meeting',
    SessionConvened: 'Called a meeting',
    SessionOpened: 'Opened a meeting',
  },
  recordSentences: {
    CheckedIn: '{person} came to the meeting {session}.',
    CheckedOut: '{person} left the meeting {session}.',
    MarkedPresent: '{by} marked {person} as present at the meeting {session}.',
    MarkedAbsent: '{by} marked {person} as absent from the meeting {session}.',
    AgendaRevised: '{by} changed the agenda of the meeting {session}.',
    SessionConvened: '{by} called the meeting {session} for {beginsAt}.',
    SessionCalledOff: '{by} cancelled the meeting {session}.',
    SessionOpened: '{by} opened the meeting {session}.',
    'SessionClosed reason=NeverOpened': 'The meeting {session} did not take place.',
    'SessionClosed by': '{by} closed the meeting {session}.',
    SessionClosed: 'The meeting {session} ended.',
    ItemNoted: '{by} added a note to the minutes of the meeting {session}.',
  },
};
