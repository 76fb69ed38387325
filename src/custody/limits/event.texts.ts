// What the record and My page say about this feature's events.

export const reportsEvents = {
  acts: {
    ReportFiled: 'Filed a report',
  },
  recordSentences: {
    ReportFiled: '{party} filed the report that {protocol} requires.',
    ReportFellDue: 'A report from {party} fell due under {protocol}.',
    ReportMissed: '{party} missed the deadline for a report under {protocol}.',
    'ReportOwed due': '{party} had until {due} to file a report under {protocol}.',
    ReportOwed: '{party} no longer had to report under {protocol}.',
  },
};
