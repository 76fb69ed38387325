export * from './founding.queries.ts';
export * from './founding.ts';
