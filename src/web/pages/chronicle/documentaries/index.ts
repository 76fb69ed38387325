// The summary of a verified download, exported for the command line.
export { summariseBundle } from './proven.ts';
