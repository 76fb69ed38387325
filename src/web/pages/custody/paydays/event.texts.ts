// What the record and My page say about this feature's events.

export const paydayEvents = {
  acts: {
    PaydayRecorded: 'Recorded a payday',
    MemberPaid: null,
    PaydayStruckOut: 'Struck out a payday',
    DebtSettlementEntered: 'Entered the settlement of a debt',
    DebtSettlementConfirmed: 'Confirmed the settlement of a debt',
    DebtSettlementWithdrawn: 'Withdrew the settlement of a debt',
  },
  recordSentences: {
    'PaydayRecorded statements=0': '{actor} recorded [up to which day members had been paid](/paydays/{payday}).',
    PaydayRecorded: '{actor} recorded a [payday](/paydays/{payday}).',
    MemberPaid: '{member} got a statement of a [payday](/paydays/{payday}).',
    PaydayStruckOut: '{actor} struck out a [payday](/paydays/{payday}).',
    DebtSettlementEntered: '{actor} entered the [settlement of a debt](/debt-settlements/{settlement}) of {member}.',
    DebtSettlementConfirmed: '{actor} confirmed the [settlement of a debt](/debt-settlements/{settlement}).',
    DebtSettlementWithdrawn: '{actor} withdrew the [settlement of a debt](/debt-settlements/{settlement}).',
  },
};
