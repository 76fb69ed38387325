// What the record and My page say about this feature's events.

export const reportsEvents = {
  acts: {
    ReportFiled: 'Filed a report',
  },
  recordLabels: {
    ReportFellDue: 'A report fell due',
    ReportMissed: 'A report was not filed in time',
    ReportOwed: 'A protocol asked for a report',
  },
};
