// API descriptions of the columns of a report that is owed.

export const DUTY_COLUMNS = {
  missed: 'Whether the deadline has passed.',
  due: 'When the report is due.',
  key: 'A unique key for this row.',
};
