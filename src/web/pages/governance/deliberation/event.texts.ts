// What the record and My page say about this feature's events.

export const moderationEvents = {
  acts: {
    CommentEdited: 'Changed a comment',
    CommentHidden: 'Hid a comment',
    CommentMade: 'Wrote a comment',
    CommentWithdrawn: 'Withdrew a comment',
    CommentRestored: 'Restored a hidden comment',
    HidingAppealed: 'Appealed after a comment was hidden',
    HidingUpheld: 'Kept a comment hidden',
    ContributionEntered: null,
  },
  recordSentences: {
    CommentMade: '{author} commented on {proposal}.',
    CommentEdited: '{author} edited a comment on {proposal}.',
    CommentHidden: '{by} hid a comment on {proposal}.',
    CommentWithdrawn: '{author} withdrew a comment on {proposal}.',
    CommentRestored: '{by} restored a hidden comment on {proposal}.',
    HidingAppealed: '{author} appealed after their comment on {proposal} was hidden.',
    HidingUpheld: '{by} decided that a comment on {proposal} stays hidden.',
  },
};
