// What the record and My page say about this feature's events.

export const casesEvents = {
  acts: {
    CaseOpened: 'Opened a case',
    CaseStatementAdded: 'Gave a statement in a case',
    CaseJudgeReplaced: 'Stepped aside from a case',
    CaseOpinionGiven: 'Gave an opinion on a case',
    CaseWithdrawn: 'Withdrew a case',
  } as Readonly<Record<string, string>>,
  recordSentences: {
    CaseOpened: '{party} opened a [case](/cases/{case}).',
    CaseStatementAdded: '{actor} gave a statement in a [case](/cases/{case}).',
    'CaseStatementAdded party': '{party} gave a statement in a [case](/cases/{case}).',
    CaseJudgesDrawn: 'The draw for the judges of a [case](/cases/{case}) was held.',
    CaseJudgeReplaced: '{before} stepped aside from a [case](/cases/{case}), and {judge} was drawn instead.',
    'CaseOpinionGiven finding=upheld': '{judge} found the complaint in a [case](/cases/{case}) justified.',
    'CaseOpinionGiven finding=rejected': '{judge} found the complaint in a [case](/cases/{case}) unjustified.',
    'CaseRuled finding=upheld': 'The complaint in a [case](/cases/{case}) was upheld, {for} to {against}.',
    'CaseRuled finding=rejected': 'The complaint in a [case](/cases/{case}) was rejected, {against} to {for}.',
    CaseWithdrawn: '{by} withdrew a [case](/cases/{case}).',
    CaseLapsed: 'A [case](/cases/{case}) closed without a ruling.',
  },
};
