// What the record and My page say about this feature's events.

export const broughtEvents = {
  acts: { BringerCorrected: 'Corrected who brought a load' },
  recordSentences: {
    'BringerCorrected member former': '{actor} recorded that {member} brought lot {lot}, not {former}.',
    'BringerCorrected member': '{actor} recorded that {member} brought lot {lot}.',
    BringerCorrected: '{actor} recorded that {former} did not bring lot {lot}.',
  },
};
