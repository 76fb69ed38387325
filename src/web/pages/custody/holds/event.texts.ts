// What the record and My page say about this feature's events.

export const holdsEvents = {
  acts: {
    HoldOrdered: 'Put lots on hold',
    HoldLifted: 'Lifted a hold',
    HoldRepeated: null,
  },
  recordSentences: {
    HoldOrdered: '{by} put the lots at {location} [on hold](/incidents/{incident}) until {until}.',
    HoldRepeated: 'A vote put the lots at {location} [on hold](/incidents/{incident}) again until {until}.',
    HoldLifted: '{by} lifted the [hold](/incidents/{incident}) on the lots at {location}.',
  },
};
