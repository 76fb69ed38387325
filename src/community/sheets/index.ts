export * from './column-step.ts';
export * from './lagging.ts';
export * from './past-or-future.ts';
export * from './sheet-text.ts';
export * from './survey.ts';
export * from './workbook.ts';
