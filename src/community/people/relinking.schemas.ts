// The API's description of a relinking, which both `/relinkings` and `/my-page` return.
export const RELINKING_COLUMNS = {
  claimedBy: {
    type: 'array',
    items: { type: 'string', format: 'uuid' },
    description: 'The identities that claim to be this person.',
  },
  movedBy: 'Id of the steward who started the relinking.',
  movedAt: 'When the relinking was started.',
  expiresAt: 'The deadline for claiming and confirming it.',
  identity: 'The confirmed identity; null until confirmation.',
  confirmedBy: 'Id of the steward or member who confirmed it; null until then.',
  effectiveAt: 'When the new identity takes over; null until confirmation.',
};
