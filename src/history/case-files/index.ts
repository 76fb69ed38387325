// Case files: a signed excerpt of the log about one vote, lot, handover, refusal or case, which anybody can check offline.
export { caseFilesRegistry } from './case-files.registry.ts';
export * from './check.ts';
export * from './choose.ts';
export type { Findings } from './findings.ts';
export * from './format.ts';
export type { HandoverFound, LotFound, RefusalFound } from './material.ts';
export { FILE_KINDS, type FileKind, type Subject } from './subject.ts';
export * from './rejections.ts';
export type { RulingFound } from './rulings.ts';
export type { VoteFound } from './vote.ts';
