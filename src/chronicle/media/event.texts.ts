// What the record and My page say about this feature's events.

export const mediaEvents = {
  recordSentences: {
    MediumAdded: '{actor} added a picture or recording for publishing.',
    'MediumDescribed consent=agreed':
      '{actor} recorded that the people in a picture or recording agreed to publishing it.',
    MediumDescribed: '{actor} recorded that nobody can be recognised in a picture or recording.',
    MediumWithdrawn: 'A picture or recording was withdrawn.',
    MediaPlaced: '{actor} set which pictures and recordings a public page shows.',
  },
};
