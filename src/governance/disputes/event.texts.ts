// What the record and My page say about this feature's events.

export const disputesEvents = {
  acts: {
    DisputeAnswered: 'Gave a statement in a dispute',
    DisputeAnswerCorrected: 'Corrected a statement in a dispute',
    DisputeCorrected: 'Corrected a complaint',
    DisputeJoined: 'Joined a dispute',
    DisputeOpened: 'Disputed a vote',
    OpinionGiven: 'Judged a dispute',
  },
  recordSentences: {
    DisputeOpened: '{by} disputed the vote on {proposal}.',
    DisputeJoined: '{by} joined the dispute about {proposal}.',
    DisputeAnswered: '{by} gave their side in the dispute about {proposal}.',
    DisputeAnswerCorrected: '{by} corrected their answer in the dispute about {proposal}.',
    'ArbitersDrawn arbiters_length=0': 'No impartial judge could be drawn for the dispute about {proposal}.',
    ArbitersDrawn: 'A random draw chose {arbiters} to judge the dispute about {proposal}.',
    OpinionGiven: '{arbiter} gave an opinion on the dispute about {proposal}.',
    'DisputeRuled finding=upheld': 'The judges upheld the complaint about the vote on {proposal}.',
    DisputeRuled: 'The judges rejected the complaint about the vote on {proposal}.',
    'VoteRecounted agrees=true': 'A recount of {proposal} gave the same result.',
    VoteRecounted: 'A recount of {proposal} gave a different result.',
    ArbiterReplaced: '{arbiter} replaced {before} as a judge in the dispute about {proposal}.',
    DisputeCorrected: '{by} corrected their complaint about the vote on {proposal}.',
    DisputeLapsed: 'The dispute about {proposal} ended without a ruling.',
    RulingExtended: 'The judges were given until {until} to rule on the dispute about {proposal}.',
  },
};
