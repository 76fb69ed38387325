export * from './column-step.ts';
export * from './dates.ts';
export * from './lagging.ts';
export * from './past-or-future.ts';
export * from './sheet-text.ts';
export * from './survey.ts';
export * from './words.ts';
export * from './workbook.ts';
