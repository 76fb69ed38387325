// The summary of a verified download, exported for the command line.
export { accountOf } from './proven.ts';
