export * from './clearance.ts';
export * from './dashboard.queries.ts';
export * from './dashboard.ts';
export * from './measures.ts';
export * from './periods.ts';
export * from './rejections.ts';
