import type { Registered } from '#runtime';
import { registerLayoutsView } from './layouts.view.ts';
import { memberImportProcess } from './register.process.ts';
import { importEvents, registerEvents } from './register.ts';
import { stagedPersonsInquiry } from './staged-persons.ts';

export { possibleStoredNumbers } from './card-number.ts';
export * from './import.queries.ts';
export * from './imported-member.ts';
export { findMemberByRegisterId } from './namesakes.ts';
export type { RowFault, RowFaultKind } from './register-file.ts';
export * from './register.process.ts';
export * from './register.ts';
export * from './rejections.ts';
export * from './staged-persons.ts';

export const registerRegistry: Registered = {
  events: [importEvents, registerEvents],
  views: [registerLayoutsView],
  processes: [memberImportProcess],
  inquiries: [stagedPersonsInquiry],
};
