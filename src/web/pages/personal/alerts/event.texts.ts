// What the record and My page say about this feature's events.

export const alertsEvents = {
  acts: {
    PushSwitchedOff: 'Switched off alerts for a device',
    PushSwitchedOn: 'Switched on alerts for a device',
    AlertRoundTaken: null,
    AlertSent: null,
  },
  recordSentences: {
    PushSwitchedOn: '{person} switched on alerts for a device.',
    'PushSwitchedOff isGone': 'One of the devices of {person} stopped receiving alerts.',
    PushSwitchedOff: '{person} switched off alerts for a device.',
    AlertRoundTaken: 'Biolithic began to send an alert.',
    'AlertSent title': 'Biolithic noted [who received the alert](/alerts?subject={subject}) about “{title}”.',
    AlertSent: 'Biolithic noted [who received an alert](/alerts?subject={subject}).',
  },
};
