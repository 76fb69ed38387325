export * from './correction.ts';
export * from './wordings.rows.ts';
