// What the record and My page say about this feature's events.

export const casesEvents = {
  acts: {
    CaseOpened: 'Opened a dispute',
    CaseStatementAdded: 'Gave a statement in a dispute',
    CaseStatementCorrected: 'Corrected a statement in a dispute',
    CaseJudgeReplaced: 'Stepped aside from a dispute',
    CaseOpinionGiven: 'Judged a dispute',
    CaseWithdrawn: 'Withdrew a complaint',
    CaseJudgesDrawn: null,
    CaseLapsed: null,
    CaseRuled: null,
    RemedyOpened: null,
    RemedyClosed: 'Closed an upheld dispute',
  },
  recordSentences: {
    CaseOpened: '{party} opened a dispute over {case}.',
    'CaseStatementAdded party': '{party} gave a statement in the dispute over {case}.',
    CaseStatementAdded: '{by} gave a statement in the dispute over {case}.',
    CaseStatementCorrected: '{by} corrected their statement in the dispute over {case}.',
    'CaseJudgesDrawn judges_length=0': 'No impartial judge could be drawn for the dispute over {case}.',
    CaseJudgesDrawn: 'A random draw chose {judges} to judge the dispute over {case}.',
    'CaseJudgeReplaced because': '{before} left the community, so {judge} was drawn to judge the dispute over {case}.',
    CaseJudgeReplaced: '{before} stepped aside from the dispute over {case}, and {judge} was drawn instead.',
    'CaseOpinionGiven finding=upheld': '{judge} voted to uphold the complaint in the dispute over {case}.',
    CaseOpinionGiven: '{judge} voted to reject the complaint in the dispute over {case}.',
    'CaseRuled finding=upheld': 'The judges upheld the complaint over {case}, {for} to {against}.',
    CaseRuled: 'The judges rejected the complaint over {case}, {against} to {for}.',
    RemedyOpened:
      'The ruling on {case} is to be carried out. Its judges and uninvolved stewards can correct the books.',
    'RemedyClosed note': '{by} closed the upheld dispute over {case}: “{note}”',
    RemedyClosed: '{by} closed the upheld dispute over {case}.',
    CaseWithdrawn: '{by} withdrew the complaint over {case}.',
    CaseLapsed: 'The dispute over {case} ended without a ruling.',
  },
};
