// What the record and My page say about this feature's events.

export const accessKeysEvents = {
  acts: {
    AccessKeyCreated: 'Created a screen link or a key',
    AccessKeyRevoked: 'Revoked a screen link or a key',
    AccessKeyEndScheduled: null,
    AccessKeyTakenOver: 'Took over a screen link or a read key',
    AccessKeyUsed: null,
  },
  recordSentences: {
    'AccessKeyCreated kind=screen': '{actor} created the screen link “{name}”.',
    'AccessKeyCreated kind=device': '{actor} created a key for the device “{name}” at {site}.',
    AccessKeyCreated: '{actor} created the read key “{name}”.',
    'AccessKeyEndScheduled kind=screen':
      '{holder} is no longer a member, so the screen link “{name}” ends on {endsAt}, unless a steward takes it over.',
    AccessKeyEndScheduled:
      '{holder} is no longer a member, so the read key “{name}” ends on {endsAt}, unless a steward takes it over.',
    'AccessKeyTakenOver kind=screen': '{actor} took over the screen link “{name}”.',
    AccessKeyTakenOver: '{actor} took over the read key “{name}”.',
    'AccessKeyRevoked kind=screen because': 'The screen link “{name}” ended, because nobody took it over.',
    'AccessKeyRevoked because': 'The read key “{name}” ended, because nobody took it over.',
    'AccessKeyRevoked kind=screen': '{actor} revoked the screen link “{name}”.',
    'AccessKeyRevoked kind=device': '{actor} revoked the key of the device “{name}”.',
    AccessKeyRevoked: '{actor} revoked the read key “{name}”.',
  },
};
