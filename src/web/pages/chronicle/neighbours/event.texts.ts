// What the record and My page say about this feature's events.

export const neighboursEvents = {
  acts: {
    NeighbourAdded: 'Added a neighbour',
    NeighbourRemoved: 'Removed a neighbour',
    NeighbourHistoryChanged: null,
    NeighbourMissed: null,
    NeighbourNewsRead: null,
    NeighbourReachedAgain: null,
    NeighbourWitnessed: null,
  },
  recordSentences: {
    NeighbourAdded: '{actor} added {name} ({address}) as a [neighbour](/neighbours/{neighbour}).',
    NeighbourRemoved: '{actor} removed {name} as a [neighbour](/neighbours/{neighbour}).',
    'NeighbourHistoryChanged breach=shortened':
      'Our [neighbour](/neighbours/{neighbour}) {name} lost part of its history.',
    NeighbourHistoryChanged: 'Our [neighbour](/neighbours/{neighbour}) {name} rewrote its history.',
    'NeighbourMissed trouble=other-key':
      'The address of our [neighbour](/neighbours/{neighbour}) {name} began to use a different key.',
    NeighbourMissed: 'We could not read from our [neighbour](/neighbours/{neighbour}) {name}.',
    NeighbourReachedAgain: 'Our [neighbour](/neighbours/{neighbour}) {name} answered again.',
  },
};
