// Texts for editing, hiding and restoring comments, and for taking a vote back.
import { message } from '#messages';
import { moderationEvents } from './event.texts.ts';

const ON_RECORD = 'Everybody who can see the comment can read this.';

export const takingBack = {
  offer: 'Found a mistake? Until somebody else has voted, you can take the vote back and correct it.',
  form: {
    title: 'Take the vote back',
    fields: {},
    consequence:
      'The vote ends without a result, and your own ballot is dropped. You correct a copy and submit it, and it has to be admitted again. You can do this only once.',
    submit: 'Take it back and correct it',
  },
  wasTakenBack: 'The vote was taken back to correct the text, before anybody else had voted.',
  seeCorrected: 'See the corrected proposal',
  corrects: 'This corrects a proposal whose vote was taken back.',
  seeEarlier: 'See the earlier text',
};

export const moderation = {
  title: message<{ name: string }>('A comment by {name}'),
  edited: 'edited',
  erased: 'This comment was erased.',
  earlier: 'Earlier versions',
  more: 'More versions',
  hiddenBy: message<{ name: string; reason: string }>('{name} hid this comment: “{reason}”'),
  confidential: 'Only its author, stewards and auditors can read it.',
  appealed: 'Its author has appealed. A steward who is not involved decides.',
  statement: 'The appeal',
  upheld: message<{ name: string; reason: string }>('{name} decided that it stays hidden: “{reason}”'),
  restored: message<{ name: string; reason: string }>('{name} restored it on appeal: “{reason}”'),
  links: { edit: 'Edit', withdraw: 'Withdraw', hide: 'Hide', appeal: 'Appeal', decide: 'Decide the appeal' },
  edit: {
    title: 'Edit your comment',
    fields: { text: { label: 'Your comment' } },
    consequence: 'People see that it was edited. Only you, auditors and arbiters can still read the earlier version.',
    submit: 'Save',
  },
  withdraw: {
    title: 'Withdraw your comment',
    fields: {},
    consequence: 'People will see that there was a comment, but not what it said. You cannot undo this.',
    submit: 'Withdraw my comment',
  },
  hide: {
    title: 'Hide this comment',
    fields: { reason: { label: 'Why are you hiding it?', hint: ON_RECORD } },
    consequence: 'Only its author, stewards and auditors can then read it. The author can appeal once.',
    submit: 'Hide it',
  },
  appeal: {
    title: 'Appeal to have your comment shown',
    fields: { statement: { label: 'Why should your comment be shown?', hint: 'Stewards and auditors can read this.' } },
    consequence: 'Another steward decides. You can only appeal once.',
    submit: 'Send my appeal',
  },
  restore: {
    title: 'Show the comment again',
    fields: { reason: { label: 'Your reason', hint: ON_RECORD } },
    consequence: 'It cannot be hidden again unless its author changes it.',
    submit: 'Show it again',
  },
  uphold: {
    title: 'Keep the comment hidden',
    fields: { reason: { label: 'Your reason', hint: ON_RECORD } },
    consequence: 'It stays hidden for good.',
    submit: 'Keep it hidden',
  },
  ...moderationEvents,
};
