// What the record and My page say about this feature's events.

export const networkEvents = {
  recordSentences: {
    'GateMarked gate=true': '{actor} marked {name} as a gate.',
    GateMarked: '{actor} noted that {name} is no longer a gate.',
  },
};
