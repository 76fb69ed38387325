// What the record and My page say about this feature's events.

export const liveEvents = {
  acts: {
    LivePageOpened: 'Opened a live page',
    LivePageChanged: 'Changed a live page',
    LivePageEnded: 'Ended a live page',
    LiveLinePosted: 'Posted on a live page',
    LiveLineTakenDown: 'Took down a post on a live page',
  },
  recordSentences: {
    LivePageOpened: '{actor} opened a [live page](/live/{page}): “{sentence}”',
    LivePageChanged: '{actor} changed the live page of {page}: “{sentence}”',
    LivePageEnded: '{actor} ended the live page of {page}.',
    'LiveLinePosted text': '{actor} posted on the live page of {page}: “{text}”',
    LiveLinePosted: '{actor} posted on the live page of {page}.',
    LiveLineTakenDown: '{actor} took down a post on the live page of {page}.',
  },
};
