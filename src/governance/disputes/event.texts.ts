// What the record and My page say about this feature's events.

export const disputesEvents = {
  acts: {
    DisputeAnswered: 'Gave their side in a dispute',
    DisputeJoined: 'Joined a dispute',
    DisputeOpened: 'Disputed a vote',
    OpinionGiven: 'Judged a dispute',
  },
  recordSentences: {
    DisputeOpened: '{by} disputed the vote on {proposal}.',
    DisputeJoined: '{by} joined the dispute about {proposal}.',
    DisputeAnswered: '{by} answered the dispute about {proposal}.',
    ArbitersDrawn: 'Drawn to judge the dispute about {proposal}: {arbiters}.',
    OpinionGiven: '{arbiter} gave an opinion on the dispute about {proposal}.',
    DisputeRuled: 'The dispute about {proposal} was dismissed.',
    'DisputeRuled finding=upheld': 'The dispute about {proposal} was upheld.',
    'VoteRecounted agrees=true': 'A recount of {proposal} gave the same result.',
    'VoteRecounted agrees=false': 'A recount of {proposal} gave a different result.',
  },
  recordLabels: {
    ArbiterReplaced: 'An arbiter was replaced',
    DisputeCorrected: 'A complaint about a vote was corrected',
    DisputeLapsed: 'A dispute lapsed without a ruling',
    RulingExtended: 'The arbiters were given more time',
  },
};
