// The record's providers, for other modules' controllers.
export * from '../record.service.ts';
