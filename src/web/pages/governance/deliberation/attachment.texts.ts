// Texts for the files that are attached to a proposal.
import { message } from '#messages';

export const attachments = {
  title: 'Attached files',
  several: message<{ count: number }>('{count, plural, =1 {1 attached file} other {# attached files}}'),
  download: 'Download',
  unnamed: 'A file',
  numbered: message<{ name: string; number: number }>('{name} ({number})'),
  attachedAt: message<{ when: string }>('attached {when}'),
  sameName: message<{ name: string }>('The file is attached. Does it replace the earlier {name}?'),
  removeEarlier: 'Yes, remove the earlier one',
  keepBoth: 'No, keep both',
  forMembers: message<{ count: number }>(
    '{count, plural, =1 {A file is attached} other {# files are attached}}, which only members can open.',
  ),
  attach: 'Attach a file',
  change: 'Add, replace or remove files',
  another: 'Attach another file',
  replacing: message<{ name: string }>('Replace {name}'),
  removing: message<{ name: string }>('Remove {name}'),
  replace: 'Replace',
  remove: 'Remove',
  label: 'A photo or document',
  hint: 'Only members can open it. You can remove it until the vote is called.',
  submit: 'Attach it',
  full: message<{ most: number }>('A proposal can have at most {most} files. Replace or remove one to add another.'),
  supportEnds: 'This makes a new version of the proposal, so its supporters have to support it again.',
  suggestionsLapse: 'This makes a new version of the proposal, so any open suggestions lapse.',
  notNow: 'Its proposer can attach and remove files until the vote is called.',
  acts: {
    AttachmentAdded: 'Attached a file to a proposal',
    AttachmentRemoved: 'Removed a file from a proposal',
  },
  recordSentences: {
    AttachmentAdded: '{actor} attached a file to {proposal}.',
    AttachmentRemoved: '{actor} removed a file from {proposal}.',
  },
};
