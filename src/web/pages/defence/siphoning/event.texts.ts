// What the record and My page say about this feature's events.

export const siphoningEvents = {
  acts: {
    AttemptReportWithdrawn: 'Withdrew a report of a siphon attempt',
    AttemptReported: 'Reported a siphon attempt',
  },
  recordSentences: {
    'AttemptReported party': '{reporter} reported a [siphon attempt](/reported-attempts) by {party}.',
    AttemptReported: '{reporter} reported a [siphon attempt](/reported-attempts) by an outsider.',
    AttemptReportWithdrawn: '{actor} withdrew their report of a siphon attempt.',
  },
};
