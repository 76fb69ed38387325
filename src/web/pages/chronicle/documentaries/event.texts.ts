// What the record and My page say about this feature's events.

export const documentariesEvents = {
  acts: {
    DocumentaryChanged: 'Changed a published report',
    DocumentaryPublished: 'Published a report',
    DocumentaryWithdrawn: 'Withdrew a published report',
  },
  recordSentences: {
    DocumentaryPublished: '{actor} published the report [“{title}”](/documentaries/{documentary}).',
    DocumentaryChanged: '{actor} changed the report [“{title}”](/documentaries/{documentary}).',
    'DocumentaryChanged isRestated':
      '{actor} restated the figures of the report [“{title}”](/documentaries/{documentary}).',
    DocumentaryWithdrawn: '{actor} withdrew a published report.',
  },
};
