// What the record and My page say about this feature's events.
export const breachEventTexts = {
  acts: {
    BreachReported: 'Reported material that had left',
    BreachExplained: 'Explained why material had left',
    BreachReportConfirmed: 'Confirmed that material had left',
    BreachReportDeclined: 'Declined a report of material that had left',
    BreachReportWithdrawn: 'Withdrew a report of material that had left',
    BreachRecorded: null,
    BreachCorrected: null,
  },
  recordSentences: {
    BreachReported: '{actor} [reported](/breaches/{breach}) that {goods} had gone to {to} on {occurredAt}.',
    BreachExplained: '{actor} explained the [report](/breaches/{breach}) of what went to {to}.',
    BreachReportConfirmed: '{actor} confirmed the [report](/breaches/{breach}) of what went to {to}.',
    BreachReportDeclined: '{actor} declined the [report](/breaches/{breach}) that material had gone to {to}.',
    BreachReportWithdrawn: '{actor} withdrew the [report](/breaches/{breach}) that material had gone to {to}.',
    BreachRecorded:
      'The [sale or gift](/sales/{sale}) of {what} to {to}, which {enteredBy} entered, went against {broke}.',
    BreachCorrected:
      'After a correction, the [sale or gift](/sales/{sale}) of {what} to {to} counts as a breach of {broke}.',
    'BreachCorrected broke_length=0':
      'After a correction, the [sale or gift](/sales/{sale}) of {what} to {to} is within its quota, and is no breach.',
  },
};
