// What the record and My page say about this feature's events.

export const reportsEvents = {
  acts: {
    ReportFiled: 'Filed a report',
    AttemptNoted: null,
    OverdueNoted: null,
    RationReserved: null,
    ReportFellDue: null,
    ReportMissed: null,
    ReportOwed: null,
    TakingCorrected: null,
    TakingReserved: null,
    TakingsCarriedOver: null,
    TakingSettled: null,
    YieldEntered: null,
  },
  recordSentences: {
    ReportFiled: '{party} filed the report that {protocol} requires.',
    ReportFellDue: 'A report from {party} fell due under {protocol}.',
    ReportMissed: '{party} missed the deadline for a report under {protocol}.',
    'ReportOwed due': '{party} had until {due} to file a report under {protocol}.',
    ReportOwed: '{party} no longer had to report under {protocol}.',
  },
};
