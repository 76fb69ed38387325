// What the record and My page say about this feature's events.

export const phonesEvents = {
  acts: {
    PhoneShared: 'Chose a PIN on a shared phone',
    PhoneOwnerChanged: 'Changed who owns a shared phone',
    PinChanged: 'Changed a PIN',
    PhoneLocked: null,
    PhoneSharingEnded: null,
    PhoneUnlocked: null,
    WrongPinEntered: null,
  },
  recordSentences: {
    WrongPinEntered: 'Somebody entered a wrong PIN for {person} on a shared phone.',
  },
};
