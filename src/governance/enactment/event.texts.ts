// What the record and My page say about this feature's events.

export const guardiansEvents = {
  acts: { BarrierRaised: 'Raised a barrier', ClauseSuspended: 'Suspended a clause', VetoCast: 'Cast a veto' },
  recordSentences: {
    VetoCast: '{guardian} cast a veto against {proposal}.',
    'BarrierRaised by': '{by} raised the barrier [“{title}”](/barriers/{proposal}) until {until}.',
    BarrierRaised: 'The barrier [“{title}”](/barriers/{proposal}) was raised until {until}.',
    ClauseSuspended: '{by} suspended a clause of {protocol} until {until}.',
    BarrierEnded: 'The barrier {barrier} expired.',
    BarrierLifted: 'A vote lifted the barrier {barrier}.',
    BarrierRestored: 'The barrier {barrier} came back into force.',
    'EmergencyAnnulled proposal': 'The emergency decision {proposal} was annulled.',
    EmergencyAnnulled: 'An emergency decision was annulled.',
    'EmergencyRatified decision': 'A vote ratified the emergency decision {decision}.',
    EmergencyRatified: 'A vote ratified an emergency decision.',
    MeasureRefused: 'The charter no longer allowed {proposal} to be carried out.',
    OverrideVotingOpened: 'Voting opened on whether to override the veto against {proposal}.',
    ProposalVetoed: 'The guardians’ veto stopped {proposal}.',
    RallyMandated: 'A vote approved the call for help {proposal}.',
    SuspensionEnded: 'The suspension of a clause of {protocol} ended.',
    SuspensionRatified: 'A vote kept a clause of {protocol} suspended until {until}.',
    VetoUpheld: 'The veto against {proposal} stood.',
  },
};
