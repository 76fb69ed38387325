// Tables that people upload: registers, and files of tickets.
export * from './sheet-text.ts';
export * from './upload.ts';
