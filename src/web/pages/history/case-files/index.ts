// The case file report, exported for the command line.
export * from './report.ts';
