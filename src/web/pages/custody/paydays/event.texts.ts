// What the record and My page say about this feature's events.

export const paydayEvents = {
  acts: { PaydayRecorded: 'Recorded a payday', MemberPaid: null, PaydayStruckOut: 'Struck out a payday' },
  recordSentences: {
    'PaydayRecorded statements=0': '{actor} recorded [up to which day members had been paid](/paydays/{payday}).',
    PaydayRecorded: '{actor} recorded a [payday](/paydays/{payday}).',
    MemberPaid: '{member} got a statement of a [payday](/paydays/{payday}).',
    PaydayStruckOut: '{actor} struck out a [payday](/paydays/{payday}).',
  },
};
