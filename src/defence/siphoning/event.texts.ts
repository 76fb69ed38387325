// What the record and My page say about this feature's events.

export const siphoningEvents = {
  acts: {
    AttemptReportWithdrawn: 'Withdrew a report of an attempt',
    AttemptReported: 'Recorded an outsider’s attempt',
  },
  recordSentences: {
    AttemptReported: '{reporter} reported an [attempt](/reported-attempts) by an unknown or unlisted party.',
    'AttemptReported party': '{reporter} reported an [attempt](/reported-attempts) by {party}.',
    AttemptReportWithdrawn: '{actor} withdrew their report of an attempt.',
  },
};
