// What the record and My page say about this feature's events.

export const mediaEvents = {
  acts: {
    MediumAdded: 'Added a picture or recording',
    MediumDescribed: 'Described a picture or recording',
    MediaPlaced: null,
    MediumWithdrawn: null, // Whoever withdraws a picture stays unnamed.
  },
  recordSentences: {
    MediumAdded: '{actor} added a picture or recording for publishing.',
    'MediumDescribed consent=agreed':
      '{actor} recorded that the people in a picture or recording agreed to publishing it.',
    MediumDescribed: '{actor} recorded that nobody can be recognised in a picture or recording.',
    MediumWithdrawn: 'A picture or recording was withdrawn.',
    MediaPlaced: '{actor} set which pictures and recordings a public page shows.',
  },
};
