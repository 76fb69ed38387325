export * from './founding-code.ts';
export * from './founding.queries.ts';
export * from './founding.ts';
