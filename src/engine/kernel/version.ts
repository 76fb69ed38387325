/** This release's number. A test keeps it equal to the one in package.json. */
export const VERSION = '2.0.0';
