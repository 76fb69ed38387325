// What the record and My page say about this feature's events.

export const moderationEvents = {
  acts: {
    CommentEdited: 'Changed a comment',
    CommentHidden: 'Hid a comment',
    CommentMade: 'Wrote a comment',
    CommentWithdrawn: 'Took back a comment',
  },
  recordSentences: {
    CommentMade: '{author} commented on {proposal}.',
  },
  recordLabels: {
    CommentRestored: 'A hidden comment was restored',
    HidingAppealed: 'An author appealed against the hiding of a comment',
    HidingUpheld: 'A comment stayed hidden after an appeal',
  },
};
