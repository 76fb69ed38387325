// What the record and My page say about this feature's events.

export const erasureEvents = {
  acts: {
    ErasureRequested: 'Asked for an erasure',
    ErasureRequestDropped: 'Closed a request for erasure',
    PersonErased: 'Erased a person’s name and personal texts',
  },
  recordSentences: {
    ErasureRequested: '{actor} asked for the [erasure](/persons/{person}/erasure) of {person}.',
    ErasureRequestDropped: '{actor} closed the request for the [erasure](/persons/{person}/erasure) of {person}.',
    PersonErased: 'A person’s name and personal texts were erased.',
  },
};
