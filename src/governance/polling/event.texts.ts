// What the record and My page say about this feature's events.

export const pollingEvents = {
  acts: {
    BatchEntered: 'Counted papers',
    ClaimJudged: 'Decided on a claim to vote',
    ObjectionMade: 'Objected to a roll',
    TrusteeKeyBrought: 'Provided a key',
    TrusteeKeyReleased: 'Released a key',
  },
  recordLabels: {
    BallotsUnsealed: 'The sealed ballots were opened',
    BatchAgreed: 'Two counts of paper ballots agreed',
    BatchCorrected: 'A count of paper ballots was corrected',
    ClaimSettled: 'A claim to vote was settled',
    CorrectionEntered: 'A corrected count of paper ballots was entered',
    MarkStated: 'An officer noted a voter at a polling station',
    ObjectionJudged: 'An objection to a roll was judged',
    ObjectionSettled: 'An objection to a roll was settled',
    ProvisionalBallotCast: 'A provisional ballot was cast',
    RollLaidOpen: 'The roll was opened for inspection',
    StationOpened: 'A polling station opened',
    StationProposed: 'A polling station was proposed',
    VoterMarkStruck: 'The mark for a vote on paper was removed',
    VoterMarked: 'A voter was marked as having voted on paper',
  },
};
