// What the command line shares with the pages.
export { accountOf } from './proven.ts';
