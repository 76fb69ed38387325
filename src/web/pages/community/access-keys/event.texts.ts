// What the record and My page say about this feature's events.

export const accessKeysEvents = {
  acts: {
    AccessKeyCreated: 'Created a screen link or a key',
    AccessKeyRevoked: 'Revoked a screen link or a key',
    AccessKeyUsed: null,
  },
  recordSentences: {
    'AccessKeyCreated kind=screen': '{actor} created the screen link “{name}”.',
    'AccessKeyCreated kind=device': '{actor} created a key for the device “{name}” at {site}.',
    AccessKeyCreated: '{actor} created the read key “{name}”.',
    'AccessKeyRevoked kind=screen': '{actor} revoked the screen link “{name}”.',
    'AccessKeyRevoked kind=device': '{actor} revoked the key of the device “{name}”.',
    AccessKeyRevoked: '{actor} revoked the read key “{name}”.',
  },
};
