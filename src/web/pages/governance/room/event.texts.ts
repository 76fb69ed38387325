// What the record and My page say about this feature's events.

export const roomEvents = {
  acts: { CandidacyWithdrawn: 'Withdrew from a second round' },
  recordSentences: { CandidacyWithdrawn: '{person} withdrew from the second round of {proposal}.' },
};
