export * from './day-counts.queries.ts';
export {
  addEntry,
  dayCountTables,
  dayOfEntry,
  removeEntry,
  restoreEntry,
  setTimeZone,
  type Group,
} from './day-counts.tables.ts';
