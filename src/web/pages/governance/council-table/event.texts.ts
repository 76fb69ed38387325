// What the record and My page say about this feature's events.

export const councilTableEvents = {
  acts: {
    CouncilVoteRecorded: 'Recorded a vote of the council',
    CouncilVoteConfirmed: 'Confirmed the record of a vote',
    CouncilVoteDisowned: 'Said that a recorded vote was not yours',
    CouncilVoteTakenBack: 'Took back the record of a vote',
  },
  recordSentences: {
    CouncilVoteRecorded: '{by} recorded how the council voted on {proposal} at its table on {heldAt}.',
    CouncilVoteConfirmed: '{by} confirmed the record of the council’s vote on {proposal}.',
    CouncilVoteDisowned: '{by} said of the council’s vote on {proposal}: “That was not my vote.”',
    'CouncilVoteDisowned + overturns': 'The record no longer counts.',
    CouncilVoteTakenBack: '{by} took back the record of the council’s vote on {proposal}.',
  },
};
