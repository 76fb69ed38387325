// What the record and My page say about this feature's events.

export const alertsEvents = {
  recordSentences: {
    PushSwitchedOn: '{person} switched on alerts for a device.',
    'PushSwitchedOff isGone': 'A device of {person} no longer takes alerts.',
    PushSwitchedOff: '{person} switched off alerts for a device.',
    AlertRoundTaken: 'The service began to send an alert.',
    AlertSent: 'The service noted how far an [alert](/alerts?subject={subject}) got.',
  },
};
