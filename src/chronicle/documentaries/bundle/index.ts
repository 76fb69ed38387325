// Making and checking the download. It is not in the main index, because worker threads have no use for it.
export * from './check.ts';
export * from './format.ts';
export * from './read-folder.ts';
export * from './read-zip.ts';
export * from './write-zip.ts';
