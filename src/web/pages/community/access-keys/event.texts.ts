// What the record and My page say about this feature's events.

export const accessKeysEvents = {
  acts: {
    AccessKeyCreated: 'Created a screen link or a read key',
    AccessKeyRevoked: 'Revoked a screen link or a read key',
    AccessKeyUsed: null,
  },
  recordSentences: {
    'AccessKeyCreated kind=screen': '{actor} created the screen link “{name}”.',
    AccessKeyCreated: '{actor} created the read key “{name}”.',
    'AccessKeyRevoked kind=screen': '{actor} revoked the screen link “{name}”.',
    AccessKeyRevoked: '{actor} revoked the read key “{name}”.',
  },
};
