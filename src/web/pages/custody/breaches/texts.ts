// Texts for reports and breaches.
import { message, sentence, type Link } from '#messages';
import { breachEventTexts } from './event.texts.ts';

export const breaches = {
  ...breachEventTexts,
  title: 'Breaches and reports',
  earlier: 'Earlier ones',
  see: 'See the report',
  sendAnyway: 'If it has already been sold or given away, send this anyway. You can then report it.',
  willBeMarked: message<{ rules: string }>(
    'On that day, this went against {rules}. It will be recorded, and every member will see it as a breach.',
  ),
  onlyOwnership:
    'If it has already been sold or given away, change your entry to say that ownership passes too. You can then report it.',
  form: {
    title: 'Report what has left',
    effect:
      'Every member can read the report. Once it is confirmed, it is booked as your sale, and marked if it broke a rule on that day.',
  },
  went: message<{ goods: string; buyer: string }>('{goods} went to {buyer}'),
  claimed: message<{ goods: string; buyer: string }>('Reported: {goods} went to {buyer}'),
  enteredOn: message<{ day: string }>('entered on {day}'),
  expulsion: 'the buyer’s expulsion',
  broke: message<{ rules: string }>('This went against {rules}.'),
  verdicts: {
    broke: sentence<{ link: Link; rule: string }>('This went against <link>{rule}</link>.'),
    wouldBreak: sentence<{ link: Link; rule: string }>('If this is true, it went against <link>{rule}</link>.'),
    predates: sentence<{ link: Link; rule: string }>(
      'It was entered after the vote on <link>{rule}</link>, which did not yet forbid it when it left.',
    ),
    allowed: 'No rule forbade it when it left.',
  },
  labels: {
    waiting: 'Waiting',
    breach: 'Breach',
    afterVote: 'Entered after the vote',
    allowed: 'No breach',
    declined: 'Declined',
    withdrawn: 'Withdrawn',
    cancelled: 'Cancelled',
  },
  states: {
    waiting: 'The sale is not booked until the report is confirmed.',
    booked: 'It has been taken out of our stock, and counts as a sale of that day.',
    declined: 'The report was declined, so nothing was booked. The reason:',
    withdrawn: 'The report was withdrawn, so nothing was booked.',
    cancelled: 'The sale was cancelled, so this no longer counts as having left.',
  },
  unreported: 'It needed no report, because it was no longer forbidden when it was entered.',
  reported: 'Reported. Open it to see how it stands.',
  notBooked: 'Reported to have left, but not yet taken off these figures',
  sayWhy: 'Say why',
  explain: 'Add the explanation',
  unexplained: 'No explanation has been given.',
  erased: 'This text has been erased.',
  confirmedAlone: message<{ name: string }>('Confirmed by {name} alone, because there was no other steward or keeper'),
  answer: {
    asks: 'Did this happen?',
    waits: 'Waiting to be confirmed',
    effect:
      'Confirming says that it happened, not that it was right. The sale is then booked, and every member sees it.',
    alone: 'There is no other steward or keeper, so you can confirm your own report. This page will say so.',
    sameDay: 'Check that it is not the same load as this',
    confirm: 'Yes, confirm it',
    wrong: 'No, the report is wrong',
    reason: 'What is wrong with it?',
    decline: 'Decline the report',
    withdraw: 'Withdraw the report',
  },
  noRefusal: 'The material is reported to have left all the same, so this does not count as a refusal.',
  inCaseFile: {
    waiting: 'A keeper has reported that it left all the same. The report has not been confirmed yet.',
    confirmed: 'A keeper reported that it left all the same, and the report was confirmed.',
  },
};
