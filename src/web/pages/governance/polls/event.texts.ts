// What the record and My page say about this feature's events.

export const pollsEvents = {
  acts: { PollOpened: 'Opened a poll', PollReplied: 'Answered a poll', PollEnded: 'Closed a poll' },
  recordSentences: {
    PollOpened: '{by} opened the poll {poll}.',
    PollReplied: '{person} answered the poll {poll}.',
    'PollEnded by': '{by} closed the poll {poll}.',
    PollEnded: 'The poll {poll} closed, because its time was up.',
  },
};
