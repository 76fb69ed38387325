export * from './day-counts.queries.ts';
export { addEntry, dayCountTables, removeEntry, restoreEntry, setTimeZone, type Group } from './day-counts.tables.ts';
