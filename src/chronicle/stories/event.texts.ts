// What the record and My page say about this feature's events.

export const storiesEvents = {
  acts: {
    StoryDrafted: 'Started a story',
    StoryDraftSaved: 'Saved a draft of a story',
    QuoteAdded: 'Quoted the record in a story',
    StoryMediumAdded: 'Added a picture or recording to a story',
    StoryItemRemoved: 'Removed a quote or picture from a story',
    StoryDraftDiscarded: 'Discarded a draft of a story',
    StoryPublished: 'Published a story',
    StoryCorrected: 'Corrected a story',
  },
  recordSentences: {
    StoryDrafted: '{actor} started a story: “{title}”.',
    StoryDraftSaved: '{actor} saved a draft of a story: “{title}”.',
    QuoteAdded: '{actor} added a quote to the draft of a story.',
    StoryMediumAdded: '{actor} added a picture or recording to the draft of a story.',
    StoryItemRemoved: '{actor} removed a quote or picture from the draft of a story.',
    StoryDraftDiscarded: '{actor} discarded a draft of a story.',
    StoryPublished: '{actor} published a [story](/stories/{story}): “{title}”.',
    StoryCorrected: '{actor} corrected a [story](/stories/{story}): “{note}”',
  },
};
