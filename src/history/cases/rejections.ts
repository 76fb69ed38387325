import { defineRejections } from '#kernel';

/** The maximum number of statements per person in one case. */
export const MAX_STATEMENTS = 20;

export const caseRejections = defineRejections({
  NoSuchSubject: [
    404,
    'the handover, lot or refusal could not be found',
    'Name a lot, a lot and one of its transfers, or a refusal.',
  ],
  MayNotOpenCase: [
    403,
    'only the giver, receiver, owner, holder or refused party can dispute this',
    'Any member can dispute a handover of the community’s material, or a load that they brought. For anything else, ask a keeper or steward.',
  ],
  CaseOpenAlready: [409, 'a dispute about this is already open', 'Add your statement to that dispute.'],
  CaseRuledAlready: [
    409,
    'there is already a ruling on this, and it is final',
    'Any member can propose another remedy.',
  ],
  FirstNamesKept: [
    409,
    'a reopened dispute keeps the names in its first complaint',
    'Send it without names, and say in your text who else was involved.',
  ],
  NoSuchCase: [404, 'this dispute could not be found', 'Check the link, or look for it in the list of disputes.'],
  CaseClosed: [409, 'this dispute is closed, or its deadline has passed', 'Its page shows the outcome.'],
  NotInTheCase: [403, 'only members and the parties can give a statement', 'Tell one of them what you know.'],
  JudgeTakesNoSide: [403, 'you are judging this dispute, so you cannot give a statement', 'Give your opinion instead.'],
  TooManyStatements: [
    409,
    `you have already given ${MAX_STATEMENTS} statements in this dispute`,
    'Wait for the ruling.',
  ],
  NotYourStatement: [403, 'this is not one of your statements', 'You can correct only what you wrote yourself.'],
  MayNotFileCaseEvidence: [
    403,
    'only members and representatives can file evidence for a dispute',
    'Ask a steward for an invitation.',
  ],
  EvidenceOfAnother: [
    403,
    'somebody else has already put this file on record',
    'Remove it and mention it in your statement. Any member can see it.',
  ],
  NotAJudgeOfTheCase: [403, 'only the serving judges of this dispute can do this', 'Leave the ruling to them.'],
  NoRemedyOpen: [409, 'this dispute has no ruling that is still to be carried out', 'Its page shows how it stands.'],
  NotYourCase: [403, 'only the person who opened the dispute can withdraw it', 'Get in touch with them.'],
  CaseStepNotDue: [
    409,
    'this step is not due',
    'The service handles it automatically, so you do not need to do anything.',
  ],
});
