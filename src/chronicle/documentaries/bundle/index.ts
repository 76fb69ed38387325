// Creates and verifies documentary downloads. Kept out of the main index, because worker threads do not need it.
export * from './check.ts';
export * from './format.ts';
export * from './read-folder.ts';
export * from './read-zip.ts';
export * from './write-zip.ts';
