// What the record and My page say about this feature's events.

export const documentariesEvents = {
  recordSentences: {
    DocumentaryPublished: '{actor} published the documentary [{title}](/documentaries/{documentary}).',
    DocumentaryChanged: '{actor} changed the documentary [{title}](/documentaries/{documentary}).',
    DocumentaryWithdrawn: '{actor} withdrew a documentary.',
  },
};
