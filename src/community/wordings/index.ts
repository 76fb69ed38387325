export * from './correction.ts';
export * from './standing-words.ts';
export * from './wordings.rows.ts';
