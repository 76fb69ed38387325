// Texts for downloading your data, and for erasing a person's name and personal texts.
import { message } from '#messages';
import { erasureEvents } from './event.texts.ts';

export const erasure = {
  title: 'Erase name and personal texts',
  ownTitle: 'Erase your name and personal texts',
  download: 'Download your data',
  downloadHow: 'Save a copy first. Once you are erased, you cannot sign in to get one.',
  goesTitle: 'What is erased',
  goes: [
    'The name, in lists, searches and the record, also for past dates.',
    'The email address, and the copies of emails to it that this service holds.',
    'The person’s comments, bylines, and statements in disputes, incidents and reports.',
    'Every sign-in, alert and calendar link. The account can never be used here again.',
    'Uploaded files that nothing uses, unless somebody else uploaded them too.',
  ],
  staysTitle: 'What remains',
  stays: [
    'What the person did and when, without their name: roles, ballots, weights and handovers. People who were there may still know who it was.',
    'Text written for the community: proposals, stories, judges’ reasons and notes on material.',
    'Any mention of the name that somebody typed, and what others wrote about the person. In the raw data, the title of an old proposal may also contain the name.',
    'Photos, recordings and other files that a proposal, report, handover or dispute uses. A chronicler can withdraw published ones.',
    'Material that the person owns. Hand it over first.',
    'For members from a register, the link to their card number.',
    'Emails already sent, downloads, printouts and older backups. Ask whoever runs the service how long backups are kept.',
  ],
  mentions: {
    title: 'Where somebody typed the name',
    how: 'Look for it before the erasure, and have it corrected. Readers then no longer see the earlier words. Proposals and approved minutes stay as they are.',
    search: message<{ name: string }>('Search for “{name}”'),
    notSearched: 'Comments are not searched. Nor are statements in disputes, incidents and reports.',
  },
  own: {
    leaving: 'Your membership and your roles end as soon as you ask. Ballots you have cast still count.',
    how: 'A steward then carries out the erasure, which cannot be undone. Until then, you can withdraw your request.',
    tick: 'I understand that I am leaving the community.',
    leaveAndAsk: 'Leave and ask for erasure',
    ask: 'Ask for erasure',
  },
  forOther: {
    how: 'Nothing is erased yet. Another steward must check the request and carry it out.',
    ask: 'Ask another steward to erase this data',
  },
  decide: {
    check:
      'Is a dispute still open? This person’s statements in it would be erased too, so you may need to wait. Phone numbers that they entered in emergency plans go as well.',
    tick: 'I understand that this cannot be undone.',
    erase: message<{ name: string }>('Erase {name} for good'),
    withdraw: 'Withdraw the request',
    decline: 'Decline the request',
  },
  status: {
    waiting: message<{ day: string }>('You asked for this on {day}. The stewards have it on their list of tasks.'),
    requested: message<{ name: string; day: string }>('{name} asked to be erased on {day}.'),
    requestedBy: message<{ steward: string; day: string }>('{steward} asked for this erasure as a steward on {day}.'),
    withdrawn: message<{ day: string }>('The request was withdrawn on {day}.'),
    declined: message<{ steward: string; day: string }>('{steward} closed the request on {day}. Nothing was erased.'),
    erasedBy: message<{ steward: string; day: string }>(
      '{steward} erased this person’s name and personal texts on {day}.',
    ),
    erased: message<{ day: string }>('Whoever runs the service erased this person’s name and personal texts on {day}.'),
  },
  wasErased: 'This person’s name and personal texts have been erased.',
  task: message<{ name: string }>('A request to erase {name} is waiting'),
  taskAction: 'Review the request',
  ...erasureEvents,
};
