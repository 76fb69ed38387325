// What the record and My page say about this feature's events.

export const guardiansEvents = {
  acts: {
    BarrierRaised: 'Raised a barrier',
    ClauseSuspended: 'Suspended a clause',
    VetoCast: 'Cast a veto',
  },
  recordSentences: {
    VetoCast: '{guardian} cast a veto against {proposal}.',
  },
  recordLabels: {
    BarrierEnded: 'A barrier ran out',
    BarrierLifted: 'A barrier was lifted',
    BarrierRestored: 'A barrier was restored',
    EmergencyAnnulled: 'An emergency decision was annulled',
    EmergencyRatified: 'An emergency decision was ratified',
    MeasureRefused: 'A decision could not be carried out',
    OverrideVotingOpened: 'A vote to override the veto opened',
    ProposalVetoed: 'The guardians’ veto stopped a decision',
    RallyMandated: 'A rally was called',
    SuspensionEnded: 'A suspended clause applied again',
    SuspensionRatified: 'The suspension of a clause was ratified',
    VetoUpheld: 'The veto stood',
  },
};
