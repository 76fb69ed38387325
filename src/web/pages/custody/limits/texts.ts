// Texts for rations, and for the reports that reporting clauses require.
import { message, sentence } from '#messages';
import { reportsEvents } from './event.texts.ts';

export const rations = {
  left: message<{ name: string; isYou: boolean; amount: string }>(
    '{isYou, select, true {You have {amount} of your} other {{name} has {amount} of their}} ration left.',
  ),
  quotas: 'Quotas',
  quotaUse: message<{ party: string; taken: string; quota: string; window: string; isOver: boolean; rest: string }>(
    '{party} has used {taken} of its quota of {quota} in {window}. That {isOver, select, true {is {rest} too much} other {leaves {rest} for now}}.',
  ),
  quotaBlocked: message<{ party: string; quota: string; isExpelled: boolean; rules: string }>(
    '{party} cannot use its quota of {quota}, because {isExpelled, select, true {it has been expelled} other {of {rules}}}.',
  ),
  usedUp: message<{ name: string; isYou: boolean }>(
    '{isYou, select, true {You have used up your} other {{name} has used up their}} ration.',
  ),
  next: message<{ when: string; amount: string }>('From {when}: up to {amount}.'),
  option: message<{ name: string; amount: string }>('{name} ({amount} left)'),
};

export const reports = {
  ...reportsEvents,
  title: 'Holders’ reports',
  heading: sentence<{ count: number }>(
    '{count, plural, =0 {<b>No report</b> is} =1 {<b>One report</b> is} other {<b><capital><spelled>{count}</spelled></capital> reports</b> are}} due.',
  ),
  lead: 'Some protocols require whoever holds a material to report on it regularly.',
  dueTitle: 'Reports due',
  filedTitle: 'Reports filed',
  owes: message<{ party: string; rule: string }>('{party} owes a report under “{rule}”.'),
  due: message<{ when: string }>('Due: {when}'),
  overdue: message<{ when: string }>('Overdue since {when}'),
  whoFiles: 'The holder or their representative files it. If they have no account, a keeper does.',
  filedBy: message<{ who: string; when: string; isLate: boolean }>(
    'Filed {isLate, select, true {late } other {}}by {who} on {when}',
  ),
  read: 'Read the reports filed',
  form: {
    title: 'File the report',
    fields: { statement: { label: 'Report' } },
    consequence: 'Members can read it, and it cannot be changed. The time until the next report starts now.',
    submit: 'File the report',
  },
};
