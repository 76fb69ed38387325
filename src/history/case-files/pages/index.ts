// What the command line shares with the pages.
export * from './report.ts';
