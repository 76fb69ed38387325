// What the record and My page say about this feature's events.

export const liveEvents = {
  acts: {
    LivePageOpened: 'Opened a live page',
    LivePageChanged: 'Changed a live page',
    LivePageEnded: 'Ended a live page',
    LiveLinePosted: 'Posted on a live page',
    LiveLineTakenDown: 'Took down a line on a live page',
  },
  recordSentences: {
    LivePageOpened: '{actor} opened a [live page](/live/{page}): “{sentence}”',
    LivePageChanged: '{actor} changed a [live page](/live/{page}): “{sentence}”',
    LivePageEnded: '{actor} ended a [live page](/live/{page}).',
    'LiveLinePosted text': '{actor} posted on a [live page](/live/{page}): “{text}”',
    LiveLinePosted: '{actor} posted a photo on a [live page](/live/{page}).',
    LiveLineTakenDown: '{actor} took down a line on a [live page](/live/{page}).',
  },
};
