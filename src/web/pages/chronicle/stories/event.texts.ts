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
    StoryWithdrawn: 'Withdrew a story',
    EarlierVersionsWithdrawn: 'Withdrew the earlier versions of a story',
  },
  recordSentences: {
    StoryDrafted: '{actor} started a story: “{title}”.',
    StoryDraftSaved: '{actor} saved a draft of a story: “{title}”.',
    'QuoteAdded story': '{actor} added a quote to the story {story}.',
    QuoteAdded: '{actor} added a quote to the draft of a story.',
    'StoryMediumAdded story': '{actor} added a picture or recording to the story {story}.',
    StoryMediumAdded: '{actor} added a picture or recording to the draft of a story.',
    'StoryItemRemoved story': '{actor} removed a quote or picture from the story {story}.',
    StoryItemRemoved: '{actor} removed a quote or picture from the draft of a story.',
    'StoryDraftDiscarded story': '{actor} discarded a draft of the story {story}.',
    StoryDraftDiscarded: '{actor} discarded a draft of a story.',
    StoryPublished: '{actor} published the story [“{title}”](/stories/{story}).',
    StoryCorrected: '{actor} corrected the story [“{title}”](/stories/{story}): “{note}”',
    StoryWithdrawn: '{actor} withdrew the story {story}: “{reason}”',
    EarlierVersionsWithdrawn: '{actor} withdrew the earlier versions of the story {story}: “{reason}”',
  },
};
