// What the record and My page say about this feature's events.

export const factorsEvents = {
  acts: { Co2eFactorSet: 'Entered a CO₂e factor', Co2eFactorRemoved: 'Removed a CO₂e factor' },
  recordSentences: {
    'Co2eFactorSet from unit=KGM':
      '{actor} set the [CO₂e factor](/carbon-factors) of {material} to {avoided} per kilogram, from {from}.',
    'Co2eFactorSet from unit=LTR':
      '{actor} set the [CO₂e factor](/carbon-factors) of {material} to {avoided} per litre, from {from}.',
    'Co2eFactorSet from unit=H87':
      '{actor} set the [CO₂e factor](/carbon-factors) of {material} to {avoided} per piece, from {from}.',
    'Co2eFactorRemoved from': '{actor} removed the [CO₂e factor](/carbon-factors) of {material} that began on {from}.',
    Co2eFactorSet: '{actor} set the [CO₂e factor](/carbon-factors) of {material} to {avoided} per kilogram.',
    'Co2eFactorSet unit=LTR': '{actor} set the [CO₂e factor](/carbon-factors) of {material} to {avoided} per litre.',
    'Co2eFactorSet unit=H87': '{actor} set the [CO₂e factor](/carbon-factors) of {material} to {avoided} per piece.',
    Co2eFactorRemoved: '{actor} removed a [CO₂e factor](/carbon-factors) of {material}.',
  },
};
