import type { Registered } from '#runtime';
import { caseFileCheck } from './check.ts';
import { caseFileEntries, caseFileRoster, smallCaseFileEntries } from './choose.ts';

export type { DatedRule } from './breaches.ts';
export type { CaseOpening } from './cases.ts';
export * from './check.ts';
export * from './choose.ts';
export { evidenceIn, type ListedEvidence, type ReasonLeftOut } from './evidence.ts';
export { listHandoversFound, type Findings } from './findings.ts';
export * from './format.ts';
export { listPeopleHeard, type Hearing, type StatementFound } from './hearing.ts';
export type { HandoverFound, LotFound, RefusalFound } from './material.ts';
export { listIdsInMinutes } from './meeting.ts';
export * from './rejections.ts';
export type { RulingFound } from './rulings.ts';
export { FILE_KINDS, type FileKind, type Subject } from './subject.ts';
export type { VoteFound } from './vote.ts';
export * from './withdrawn.ts';

export const caseFilesRegistry: Registered = {
  inquiries: [caseFileEntries, smallCaseFileEntries, caseFileRoster, caseFileCheck],
};
