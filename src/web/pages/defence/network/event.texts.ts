// What the record and My page say about this feature's events.

export const networkEvents = {
  acts: {
    GateMarked: 'Marked or unmarked a gate',
  },
  recordSentences: {
    'GateMarked gate=true': '{actor} marked {name} as a gate.',
    GateMarked: '{actor} noted that {name} is no longer a gate.',
  },
};
