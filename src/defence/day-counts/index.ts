export * from './day-counts.queries.ts';
export { addEntry, dayCountTables, removeEntry, setTimeZone, type Group } from './day-counts.tables.ts';
