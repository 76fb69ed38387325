import { defineRejections } from '#kernel';

export const breachRejections = defineRejections({
  NoSuchBreachReport: [404, 'there is no such report', 'Check the link, or look under Open matters.'],
  NotReportable: [
    409,
    'only our own material that went to an outside party without an account can be reported',
    'Check the buyer and the lots.',
  ],
  NoRuleRefuses: [409, 'no rule refuses this, so it needs no report', 'Record it as an ordinary sale, with its day.'],
  NotItsBlockedOffer: [
    422,
    'that is not a blocked offer of this material to this buyer',
    'Start again from the refusal of this sale.',
  ],
  ReportedAlready: [
    409,
    'this has been reported already',
    'It is on the buyer’s page. If this is another load, enter its sale again.',
  ],
  BreachReportSettled: [
    409,
    'this report has been answered or withdrawn already',
    'Open it again to see how it stands.',
  ],
  MayNotAnswerBreachReport: [403, 'somebody else has to confirm or decline this report', 'Its page says who can.'],
  NotYourBreachReport: [403, 'only its author can explain or withdraw a report', 'Ask them, or have it declined.'],
  BreachExplainedAlready: [409, 'this report has its explanation already', 'Open it again to read it.'],
});
