// Texts for ideas. An idea is a proposal that has not been submitted: the API calls it a draft.
import { message } from '#messages';

export const ideas = {
  by: message<{ name: string }>('Idea from {name}'),
  comments: message<{ count: number; formatted: string }>(
    '{count, plural, =0 {No comments yet} =1 {1 comment} other {{formatted} comments}}.',
  ),
  share: {
    title: 'Share an idea',
    fields: { title: { label: 'Title' }, prose: { label: 'What is your idea?' } },
    consequence: 'Members can read it and comment. Nobody votes on it unless you make it a proposal.',
    submit: 'Share it',
  },
  withdraw: {
    title: 'Withdraw this idea',
    fields: {},
    consequence: 'It leaves the list of ideas, and you cannot undo this.',
    submit: 'Withdraw it',
  },
  propose: 'Make it a proposal',
  asItStands: 'Submit it as it stands',
  resolution: 'Members vote on your words as a resolution. It goes on record, but nothing is enforced.',
  keepsComments: 'The comments stay with it.',
  becomesPublic: 'Once it is admitted, its text is public, but the comments so far are not.',
  choose: 'Or choose what it should decide',
};
