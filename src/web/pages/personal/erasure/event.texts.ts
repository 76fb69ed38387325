// What the record and My page say about this feature's events.

export const erasureEvents = {
  acts: {
    ErasureRequested: 'Asked for an erasure',
    ErasureRequestDropped: 'Closed a request for erasure',
    PersonErased: 'Erased a person’s name and personal texts',
  },
  recordSentences: {
    PersonErased: 'A person’s name and personal texts were erased.',
    ErasureRequested: '{actor} asked for the personal data of {person} to be erased.',
    ErasureRequestDropped: '{actor} closed the request to erase the personal data of {person}.',
  },
};
